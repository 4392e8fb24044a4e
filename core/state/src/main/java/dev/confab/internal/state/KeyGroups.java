package dev.confab.internal.state;

import dev.confab.internal.schema.Ascii;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Which keys mean one thing and so must come from one source. A group is a whole list ({@code a[0]}, {@code a[1].b}, and {@code a}
 * where the list is written as one text), or one key in all its spellings ({@code maxSize}, {@code max-size}, {@code MAX_SIZE},
 * {@code maxsize}). As in Spring Boot, the highest source that has a key of a group supplies all of it; keys of maps and records are
 * groups of their own and merge. Immutable.
 *
 * <p>A name is a list if a source has its element {@code [0]}, in brackets. Numbers after a dot do not make one, for they are as often
 * names of a map: {@code errors.404}, {@code hosts.10.0.0.1}.
 */
public final class KeyGroups {

    /** How many numbers of a key may be names of maps before one that is an index. */
    private static final int NUMBERS_MAX = 50;

    private final Set<String> lists;

    private KeyGroups(Set<String> lists) {
        this.lists = lists;
    }

    /** The groups among the keys of these sources. */
    public static KeyGroups of(Collection<? extends Collection<String>> sources) {
        Set<String> lists = new HashSet<>();
        for (Collection<String> source : sources) {
            for (String key : source) {
                // The outermost is enough, for what is in a list belongs to it.
                String list = ListKeys.listStartedBy(key);
                if (list != null) {
                    lists.add(uniform(list));
                }
            }
        }
        return new KeyGroups(lists);
    }

    /** The name of the group of that key: equal for keys that mean one thing. */
    public String of(String key) {
        String uniform = uniform(key);
        int numbers = lists.isEmpty() ? NUMBERS_MAX : 0;
        for (int dot = uniform.indexOf('.'); dot >= 0 && numbers < NUMBERS_MAX; dot = uniform.indexOf('.', dot + 1)) {
            if (dot + 1 < uniform.length() && Ascii.isDigit(uniform.charAt(dot + 1))) {
                numbers++;
                String name = uniform.substring(0, dot);
                if (lists.contains(name)) {
                    return name; // the outermost list: its elements are replaced with it
                }
            }
        }
        return uniform;
    }

    /** Whether that group is a list. */
    public boolean isList(String group) {
        return lists.contains(group);
    }

    /**
     * The first key of each list that the source has without its beginning, by group. Such a list cannot take the place of another, nor is
     * it to be mixed with it.
     */
    public SortedMap<String, String> withoutFirst(Collection<String> source) {
        SortedMap<String, String> withoutFirst = new TreeMap<>();
        Set<String> whole = new HashSet<>();
        for (String key : source) {
            String group = of(key);
            if (isList(group)) {
                String rest = uniform(key).substring(group.length());
                if (rest.isEmpty() || rest.equals(".0") || rest.startsWith(".0.")) {
                    whole.add(group);
                }
                withoutFirst.putIfAbsent(group, key);
            }
        }
        withoutFirst.keySet().removeAll(whole);
        return withoutFirst;
    }

    /**
     * The keys of {@code lower} that do not count any more once {@code higher} lies over it, other than those that {@code higher} has
     * itself. A key that both spell alike replaces no other spelling: {@code MW} leaves {@code mW}.
     */
    public static Set<String> hidden(Set<String> higher, Set<String> lower) {
        KeyGroups groups = of(List.of(higher, lower));
        Set<String> taken = groups.taken(higher, lower);
        Set<String> hidden = new TreeSet<>();
        for (String key : lower) {
            if (!higher.contains(key) && taken.contains(groups.of(key))) {
                hidden.add(key);
            }
        }
        return hidden;
    }

    /** The groups of which {@code higher} supplies all once it lies over {@code lower}. */
    public Set<String> taken(Set<String> higher, Set<String> lower) {
        Set<String> taken = new HashSet<>();
        for (String key : higher) {
            String group = of(key);
            if (isList(group) || !lower.contains(key)) {
                taken.add(group);
            }
        }
        return taken;
    }

    /**
     * As {@link #hidden}, for keys that are written over those that are present.
     *
     * @throws IllegalArgumentException if they have later elements of a list that is present, and not its first: what would be left is no list
     */
    public static Set<String> replaced(Set<String> written, Set<String> present) {
        Set<String> hidden = hidden(written, present);
        KeyGroups groups = of(List.of(written, hidden));
        SortedMap<String, String> withoutFirst = groups.withoutFirst(written);
        for (String key : withoutFirst.isEmpty() ? Set.<String>of() : hidden) {
            String found = withoutFirst.get(groups.of(key));
            if (found != null) {
                throw new IllegalArgumentException(
                        "the first element of a list must be among the values that are merged,"
                                + " which replace it as a whole; found only " + found + " and later ones");
            }
        }
        return hidden;
    }

    /**
     * The form in which all spellings of a key are equal: lower case, without dashes and underscores between words, and with dots for
     * brackets. A name in brackets that holds a dot keeps them, and stays as it is.
     */
    public static String uniform(String key) {
        if (isUniform(key)) {
            return key;
        }
        StringBuilder uniform = new StringBuilder(key.length());
        int lastEnd = key.lastIndexOf(']');
        int index = 0;
        while (index < key.length()) {
            int end = key.charAt(index) == '[' && index < lastEnd ? key.indexOf(']', index) : -1;
            if (end < 0) {
                appendLoosely(uniform, key, index++);
                continue;
            }
            appendBracketed(uniform, key.substring(index + 1, end));
            index = end + 1;
        }
        return uniform.toString();
    }

    /**
     * Whether a key separates its digits as the beginning of another does, which has the same {@linkplain #uniform uniform} form. {@code
     * ip-1-11} and {@code ip-11-1} are different names to people, although voters take them for one key.
     */
    public static boolean haveSameNumbers(String key, String other) {
        int at = 0;
        for (int i = 0; i < key.length(); i++) {
            if (Ascii.isDigit(key.charAt(i))) {
                while (at < other.length() && !Ascii.isDigit(other.charAt(at))) {
                    at++;
                }
                if (at == other.length() || followsDigit(key, i) != followsDigit(other, at++)) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean followsDigit(String key, int index) {
        return index > 0 && Ascii.isDigit(key.charAt(index - 1));
    }

    private static void appendBracketed(StringBuilder uniform, String name) {
        if (name.indexOf('.') >= 0) {
            uniform.append('[').append(name).append(']');
            return;
        }
        if (!uniform.isEmpty()) {
            uniform.append('.');
        }
        for (int i = 0; i < name.length(); i++) {
            appendLoosely(uniform, name, i);
        }
    }

    private static void appendLoosely(StringBuilder uniform, String name, int index) {
        char c = name.charAt(index);
        boolean isSeparator =
                (c == '-' || c == '_') && isLetterOrDigit(name, index - 1) && isLetterOrDigit(name, index + 1);
        if (!isSeparator) {
            uniform.append(Character.toLowerCase(c));
        }
    }

    private static boolean isLetterOrDigit(String name, int index) {
        return index >= 0 && index < name.length() && Character.isLetterOrDigit(name.charAt(index));
    }

    private static boolean isUniform(String key) {
        for (int i = 0; i < key.length(); i++) {
            char c = key.charAt(i);
            if (c != '.' && !Ascii.isDigit(c) && (c < 'a' || c > 'z')) {
                return false;
            }
        }
        return true;
    }
}
