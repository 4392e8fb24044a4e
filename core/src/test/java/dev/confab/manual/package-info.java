/**
 * The Java examples of README.md, docs/ and the javadoc overview, run as an application would run them: with the API alone. {@link
 * dev.confab.manual.ManualTest} finds each of them in one of these classes.
 */
package dev.confab.manual;
