/**
 * A Spring Boot application that uses values in each way that Confab knows. It must have no hints of its own. Read
 * {@link dev.confab.nativetest.shop.ValuesController}.
 */
@NullMarked
package dev.confab.nativetest.shop;

import org.jspecify.annotations.NullMarked;
