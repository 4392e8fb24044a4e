/**
 * The rules of feature flags: their syntax, and what a subject gets. Equal names, rules, lists and subjects must give equal answers in
 * every release. Reading them from the configuration is in {@code settings}. Read {@link dev.confab.internal.flags.FlagText} first, then
 * {@link dev.confab.internal.flags.FlagRules}.
 */
@NullMarked
package dev.confab.internal.flags;

import org.jspecify.annotations.NullMarked;
