package dev.confab.internal.write;

import dev.confab.internal.state.ListKeys;
import java.util.List;
import java.util.Map;

/** The keys of lists, for a client that seals values itself and so sends keys instead of items. Pure. */
public final class ClientLists {

    private ClientLists() {}

    /** The key whose removal makes a write replace the whole list. */
    public static String whole(String list) {
        return ListKeys.whole(list);
    }

    public static Map<String, String> flattened(String list, List<String> items) {
        return ListKeys.flattened(list, items);
    }

    public static boolean isIn(String list, String key) {
        return ListKeys.isIn(list, key);
    }
}
