package dev.confab.internal.history;

import dev.confab.history.HistoryUnavailableException;
import dev.confab.internal.access.ApiAccess;

/** Reads the reason of a {@link HistoryUnavailableException} without its advice, which is for applications. */
public interface HistoryUnavailableExceptionAccess {

    ApiAccess<HistoryUnavailableExceptionAccess> EXCEPTION = ApiAccess.to(HistoryUnavailableException.class);

    String reason(HistoryUnavailableException failure);
}
