/**
 * Binds a {@code @ConfigurationProperties} type again, and copies what changed into the instance that the application has. When to do so
 * stays out. Read {@link dev.confab.internal.spring.rebind.TrialBinding} first, then {@link dev.confab.internal.spring.rebind.PropertyCopier}.
 */
@NullMarked
package dev.confab.internal.spring.rebind;

import org.jspecify.annotations.NullMarked;
