package dev.confab.internal.backup;

import dev.confab.internal.state.State;

/**
 * What a new cluster begins with. Immutable.
 *
 * @param restored the state in a backup; {@link State#EMPTY} if there is none
 */
public record Origin(Lineage lineage, State restored) {}
