package dev.confab.internal.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.internal.frontend.TokenFile;
import dev.confab.internal.state.codec.Sha256;
import dev.confab.internal.text.Log;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The tokens that the files had when they were last read. It keeps only their hashes, so a lookup takes no longer for a near miss. Thread-safe. */
final class FileTokens {
    private static final Log log = Log.of(FileTokens.class);

    /** The rights of each name, which all have one file. */
    private final Map<String, List<TokenFile>> byName;

    private volatile Map<String, List<TokenFile>> byHash;
    private List<String> logged = List.of();

    /** Reads the files; throws an {@link IllegalStateException} if one cannot be used. */
    FileTokens(List<TokenFile> files) {
        this.byName = files.stream().collect(Collectors.groupingBy(TokenFile::name, TreeMap::new, Collectors.toList()));
        this.byHash = read(fault -> {
            throw new IllegalStateException(fault);
        });
    }

    static String hash(String token) {
        return HexFormat.of().formatHex(Sha256.digest().digest(token.getBytes(UTF_8)));
    }

    /** The rights of the token with that hash; empty if no file has it. */
    List<TokenFile> rightsOf(String hash) {
        return byHash.getOrDefault(hash, List.of());
    }

    /** A file that cannot be used has no tokens: emptying or deleting it revokes them. Blocks on the disk. */
    synchronized void readAgain() {
        List<String> faults = new ArrayList<>();
        byHash = read(faults::add);
        faults.stream()
                .filter(fault -> !logged.contains(fault))
                .forEach(fault -> log.warn("the HTTP API refuses tokens: {}", fault));
        logged = faults;
    }

    private Map<String, List<TokenFile>> read(Consumer<String> faults) {
        Map<String, List<TokenFile>> found = new HashMap<>();
        byName.forEach((name, rights) -> {
            for (String token : tokens(rights.get(0), faults)) {
                List<TokenFile> other = found.put(hash(token), rights);
                if (other != null && !other.equals(rights)) {
                    found.put(hash(token), List.of());
                    faults.accept("the file of the token " + name
                            + " has a token that another file has too; give each its own");
                }
            }
        });
        return found;
    }

    private static List<String> tokens(TokenFile file, Consumer<String> faults) {
        try {
            return file.read();
        } catch (IllegalStateException e) {
            faults.accept(String.valueOf(e.getMessage()));
            return List.of();
        }
    }
}
