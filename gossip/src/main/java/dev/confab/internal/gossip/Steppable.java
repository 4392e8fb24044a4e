package dev.confab.internal.gossip;

/**
 * A part of a node that is stepped from outside, and says when. Its owner steps it when it is due and soon after each {@link
 * NodeLoop#execute}, but not after a routine probe.
 */
public interface Steppable {

    /** Returned by {@link #nanosUntilDue} if only an event can give it something to do. */
    long NEVER = Long.MAX_VALUE;

    /** Does what is due by now; does nothing if nothing is. */
    void onTick();

    /** How long from now it has nothing to do, if nothing happens meanwhile. Zero or less asks for the next tick. */
    long nanosUntilDue();
}
