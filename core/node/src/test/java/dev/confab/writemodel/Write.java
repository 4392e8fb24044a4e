package dev.confab.writemodel;

import dev.confab.Author;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * One write with its arguments.
 *
 * @param call makes it on a real node, and does not wait
 * @param effect makes it in the model, and says how it ends there. Its changes are kept only if that is {@link Ending#COMMITTED}
 */
record Write(Function<Author, CompletableFuture<?>> call, Function<Context, Ending> effect) {}
