package dev.confab.internal.history;

import dev.confab.history.PastView;
import dev.confab.internal.access.ApiAccess;

/** Makes each {@link PastView}. */
public interface PastViewAccess {

    ApiAccess<PastViewAccess> VIEW = ApiAccess.to(PastView.class);

    /** Returns a view of the stored text, read through that decryptor. */
    PastView create(String name, long revision, NamespaceContent content, HistoryDecryptor decryptor);

    NamespaceContent content(PastView view);
}
