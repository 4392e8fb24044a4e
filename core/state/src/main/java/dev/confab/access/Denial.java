package dev.confab.access;

import java.time.Instant;

/**
 * How often a principal lacked a right, as one voter has counted since it started. Immutable.
 *
 * @param principal the user of the token, else the node's certificate; empty if the node has proven nothing
 * @param namespace in which the right was missing, or {@link Grant#EVERYTHING}
 * @param isEnforced true if the requests were denied; false if they were carried out in {@link AccessMode#OBSERVING}
 * @param last the leader's time of the latest request
 */
public record Denial(String principal, String namespace, Right right, boolean isEnforced, long count, Instant last) {}
