package dev.confab.internal.api.message;

import dev.confab.access.Grant;
import java.util.List;

/** Grants and seals. */
public interface AccessMessages {

    record CallerView(List<String> principals, List<Grant> grants) {}

    record SealList(List<SealView> prefixes) {}

    record SealView(String prefix, String keyId, String publicKey) {}
}
