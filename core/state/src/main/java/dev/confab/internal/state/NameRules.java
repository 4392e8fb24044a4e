package dev.confab.internal.state;

import dev.confab.internal.gossip.wire.Utf8;
import java.util.Locale;
import java.util.Objects;

/** What may be a namespace, a key or a text; lengths are the business of {@link Limits}. */
public final class NameRules {

    private NameRules() {}

    public static String requireNamespace(String namespace) {
        return requireName(namespace, "a namespace");
    }

    public static String requireKey(String key) {
        return requireName(key, "a key");
    }

    /** A text is well-formed Unicode: what UTF-8 cannot carry would come back changed. */
    public static String requireText(String text, String what) {
        Objects.requireNonNull(text, what);
        int unpaired = indexOfUnpairedSurrogate(text);
        if (unpaired >= 0) {
            throw new IllegalArgumentException(
                    what + " must be well-formed Unicode, has an unpaired surrogate at index " + unpaired);
        }
        return text;
    }

    /** The index of the first surrogate without its other half, or -1. */
    public static int indexOfUnpairedSurrogate(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isSurrogate(c)) {
                if (i + 1 == text.length() || !Character.isSurrogatePair(c, text.charAt(i + 1))) {
                    return i;
                }
                i++;
            }
        }
        return -1;
    }

    public static long utf8Bytes(String text) {
        return Utf8.length(text);
    }

    /** Returns the longest beginning of the text that has at most so many bytes in UTF-8, and cuts no character in two. */
    public static String cutToBytes(String text, long bytesMax) {
        int end = (int) Math.min(text.length(), bytesMax);
        while (utf8Bytes(text.substring(0, end)) > bytesMax
                || (end > 0 && Character.isHighSurrogate(text.charAt(end - 1)))) {
            end--;
        }
        return text.substring(0, end);
    }

    /** A name as messages show it. Cut by code points: half a character would come back changed from the wire. */
    public static String abbreviated(String name) {
        return name.length() <= 64 ? name : name.substring(0, name.offsetByCodePoints(0, 32)) + "…";
    }

    public static String requireName(String name, String what) {
        Objects.requireNonNull(name, what);
        if (name.isBlank()) {
            throw new IllegalArgumentException(
                    what + " must have at least one visible character, was \"" + name + "\"");
        }
        for (int i = 0; i < name.length(); i++) {
            if (Character.isISOControl(name.charAt(i))) {
                throw new IllegalArgumentException(what + " must not contain control characters, has U+"
                        + String.format(Locale.ROOT, "%04X", (int) name.charAt(i)) + " at index " + i);
            }
        }
        return requireText(name, what);
    }
}
