/**
 * What files hold, when they have come to rest, and their way to the cluster as one commit. Read {@link
 * dev.confab.internal.source.FilePublisher} first, then {@code PublicationPlan}.
 */
@NullMarked
package dev.confab.internal.source;

import org.jspecify.annotations.NullMarked;
