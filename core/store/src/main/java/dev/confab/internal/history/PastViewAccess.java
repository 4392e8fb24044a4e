package dev.confab.internal.history;

import dev.confab.history.PastView;
import dev.confab.internal.access.ApiAccess;

/** Makes each {@link PastView}. */
public interface PastViewAccess {

    ApiAccess<PastViewAccess> VIEW = ApiAccess.to(PastView.class);

    /** Returns a view of the stored text. */
    PastView create(String name, long revision, NamespaceContent content);

    NamespaceContent content(PastView view);

    /** Returns the same view, read through that decryptor. */
    PastView openedBy(PastView stored, HistoryDecryptor decryptor);
}
