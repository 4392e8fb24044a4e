package dev.confab.internal.history;

import dev.confab.history.PastStore;
import dev.confab.internal.access.ApiAccess;

/** Makes each {@link PastStore}. */
public interface PastStoreAccess {

    ApiAccess<PastStoreAccess> STORE = ApiAccess.to(PastStore.class);

    /** Returns a store of the stored text. */
    PastStore create(History history, long revision);

    /** Returns the same store, read through that decryptor. */
    PastStore openedBy(PastStore stored, HistoryDecryptor decryptor);
}
