package dev.confab.internal.history;

import dev.confab.history.HistoryGoneException;
import dev.confab.internal.access.ApiAccess;

/** Makes each {@link HistoryGoneException}. */
public interface HistoryGoneExceptionAccess {

    ApiAccess<HistoryGoneExceptionAccess> EXCEPTION = ApiAccess.to(HistoryGoneException.class);

    /**
     * @param subject the namespace, or what stands for all
     * @param asked the revision or the time that was asked for
     */
    HistoryGoneException create(String subject, String asked, long oldestReadable);
}
