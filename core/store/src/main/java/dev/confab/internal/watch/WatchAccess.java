package dev.confab.internal.watch;

import dev.confab.internal.access.ApiAccess;
import dev.confab.watch.Watch;

/** What the node needs of a {@link Watch}. */
public interface WatchAccess {

    ApiAccess<WatchAccess> WATCH = ApiAccess.to(Watch.class);

    WatchRequest request(Watch watch);
}
