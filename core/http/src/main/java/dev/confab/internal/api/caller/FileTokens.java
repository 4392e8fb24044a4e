package dev.confab.internal.api.caller;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.internal.frontend.TokenFile;
import dev.confab.internal.state.codec.Sha256;
import dev.confab.internal.state.seal.Prefixes;
import dev.confab.internal.text.Log;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tokens that the files had when they were last read. It keeps only their hashes, so a lookup takes no longer for a near miss. Thread-safe. */
public final class FileTokens {
    private static final Log log = Log.of(FileTokens.class);

    /** How many faults are named; the others are counted. */
    static final int FAULTS_MAX = 10;

    private final List<TokenFile> ofOptions;
    private final @Nullable Path clientsFile;
    private volatile Reading current;

    /** What the files had at one time. Not changed once it is published. */
    private record Reading(Map<String, List<TokenFile>> byHash, Set<String> faults) {

        /** Takes the rights of one name, which all have one file. */
        void add(List<TokenFile> rights, String description) {
            try {
                for (String token : rights.get(0).read(description)) {
                    List<TokenFile> other = byHash.put(hash(token), rights);
                    if (other != null && !other.equals(rights)) {
                        byHash.put(hash(token), List.of());
                        faults.add(description
                                + " has a token that another file has too, so both refuse it; give each its own");
                    }
                }
            } catch (IllegalStateException e) {
                faults.add(String.valueOf(e.getMessage()));
            }
        }
    }

    /** Reads the files; throws an {@link IllegalStateException} if faults leave no usable token. */
    public FileTokens(List<TokenFile> ofOptions, @Nullable Path clientsFile) {
        this.ofOptions = ofOptions;
        this.clientsFile = clientsFile;
        this.current = read();
        if (!current.faults.isEmpty() && current.byHash.values().stream().allMatch(List::isEmpty)) {
            throw new IllegalStateException(String.join("; ", faults()));
        }
        logFaultsExcept(List.of());
    }

    public static String hash(String token) {
        return HexFormat.of().formatHex(Sha256.digest().digest(token.getBytes(UTF_8)));
    }

    /** The rights of the token with that hash; empty if no file has it. */
    public List<TokenFile> rightsOf(String hash) {
        return current.byHash.getOrDefault(hash, List.of());
    }

    /** Describes the usable files with a right within one of the prefixes. Of a token for layers, only the application's own counts. */
    public Stream<String> within(List<String> prefixes) {
        return current.byHash.values().stream()
                .flatMap(List::stream)
                .filter(token -> token.namespaces().stream()
                        .limit(token.reach() == TokenFile.Reach.EXACT ? 1 : Long.MAX_VALUE)
                        .anyMatch(name -> prefixes.stream().anyMatch(prefix -> Prefixes.covers(prefix, name))))
                .map(token -> "the token " + token.name() + " in the file " + token.file())
                .distinct()
                .sorted();
    }

    /** Which files and lines cannot be used, and why. Quotes none of them. */
    public List<String> faults() {
        Set<String> all = current.faults;
        List<String> named = new ArrayList<>(all.stream().limit(FAULTS_MAX).toList());
        if (all.size() > FAULTS_MAX) {
            named.add((all.size() - FAULTS_MAX) + " more token files or lines cannot be used");
        }
        return named;
    }

    /** A file that cannot be used has no tokens: emptying or deleting it revokes them. Blocks on the disk. */
    public synchronized void readAgain() {
        if (!read().equals(current)) {
            List<String> logged = faults();
            current = read(); // the first reading may mix files from before and after a swap of their directory
            logFaultsExcept(logged);
        }
    }

    private void logFaultsExcept(List<String> logged) {
        faults().stream()
                .filter(fault -> !logged.contains(fault))
                .forEach(fault -> log.warn("the HTTP API refuses tokens: {}", fault));
    }

    private Reading read() {
        Reading reading = new Reading(new HashMap<>(), new LinkedHashSet<>());
        ofOptions.stream()
                .collect(Collectors.groupingBy(TokenFile::name, TreeMap::new, Collectors.toList()))
                .values()
                .forEach(rights ->
                        reading.add(rights, "the token file " + rights.get(0).file()));
        if (clientsFile != null) {
            ClientsFile.read(clientsFile, ofOptions, reading.faults::add)
                    .forEach(line -> reading.add(List.of(line.token()), "the token file in " + line.place()));
        }
        return reading;
    }
}
