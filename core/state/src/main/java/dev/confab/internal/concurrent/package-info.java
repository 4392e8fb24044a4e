/**
 * Executors: one thread for a node's own steps, and those on which code of the application runs and may block. Read {@link
 * dev.confab.internal.concurrent.SerialExecutor}, then {@link dev.confab.internal.concurrent.CallbackThreads}, then {@link
 * dev.confab.internal.concurrent.CallbackQueue}, which starts a spare thread when one is blocked.
 */
@NullMarked
package dev.confab.internal.concurrent;

import org.jspecify.annotations.NullMarked;
