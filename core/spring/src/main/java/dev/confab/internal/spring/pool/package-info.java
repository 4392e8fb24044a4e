/**
 * Changes the login and the sizes of a HikariCP pool. Read {@link dev.confab.internal.spring.pool.Pool} first. HikariCP and {@code
 * java.sql} are optional, so no other package names their types. {@code update.PoolBean} decides which pool follows its properties.
 */
@NullMarked
package dev.confab.internal.spring.pool;

import org.jspecify.annotations.NullMarked;
