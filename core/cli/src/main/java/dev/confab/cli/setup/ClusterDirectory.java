package dev.confab.cli.setup;

import static dev.confab.cli.setup.ClusterFiles.AUTHORITY;
import static dev.confab.cli.setup.ClusterFiles.OPERATOR;
import static dev.confab.cli.setup.ClusterFiles.OPTIONS;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.cli.RefusedException;
import dev.confab.format.ConfigFile;
import dev.confab.format.FormatLimits;
import dev.confab.gossip.wire.Address;
import dev.confab.internal.options.TextOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The directory of {@code confab init}: creates it, adds nodes to it, and renews its certificates. Blocks on the disk. */
final class ClusterDirectory {

    private final Path root;
    private final Authority authority;

    /** @throws RefusedException if it has no authority */
    ClusterDirectory(Path root, Instant now) {
        this.root = root;
        this.authority = Authority.read(root.resolve(AUTHORITY), now);
    }

    /** Makes that directory, for a cluster of the same name. */
    static ClusterDirectory create(Path root, List<Host> voters, Instant now, Consumer<String> warnings) {
        NewDirectory directory = new NewDirectory(root);
        String cluster = String.valueOf(root.getFileName());
        String seeds = voters.stream().map(host -> host.address().toString()).collect(Collectors.joining(","));
        directory.write(new ClusterFiles(cluster, seeds, Authority.create(cluster, now)).ofCluster(voters), warnings);
        return new ClusterDirectory(root, now);
    }

    Instant expires() {
        return authority.issuesUntil();
    }

    /** Makes that host's directory, and returns the name in its certificate. */
    String issue(Host host, boolean isVoter, Consumer<String> warnings) {
        NewDirectory directory = new NewDirectory(root.resolve(host.name()));
        ClusterFiles files = files();
        nodes().forEach(host::requireCompatible);
        if (authority.isExpiring()) {
            throw new RefusedException("the authority expires within a year; run confab issue --renew first");
        } else if (!isVoter
                && TextOptions.items(files.seeds()).contains(host.address().toString())) {
            throw new RefusedException(host.address() + " is one of the seeds, which vote; add --voter");
        }
        directory.write(
                isVoter
                        ? files.ofVoter(
                                host, text(OPERATOR, ClusterFiles.TOKEN), text(AUTHORITY, ClusterFiles.SECRETS_KEY))
                        : files.ofFollower(host),
                warnings);
        return isVoter ? files.voterName() : files.followerName(host);
    }

    /** The operator's options say what the cluster is called, and which seeds it has now. */
    private ClusterFiles files() {
        Path file = root.resolve(OPERATOR).resolve(OPTIONS);
        Map<String, String> options = ConfigFile.read(file);
        ClusterFiles files = new ClusterFiles(
                options.getOrDefault("confab.cluster", ""), options.getOrDefault("confab.seeds", ""), authority);
        if (files.seeds().isBlank() || !files.voterName().equals(options.get("confab.tls.voters"))) {
            throw new RefusedException("expected confab.cluster, confab.seeds and confab.tls.voters in " + file
                    + " as confab init writes them; for the files of another cluster, only --renew works");
        }
        return files;
    }

    private List<Host> nodes() {
        return filesNamed(OPTIONS).stream()
                .map(ConfigFile::read)
                .filter(options -> options.containsKey("confab.advertise"))
                .map(options -> new Host(
                        options.getOrDefault("confab.node", ""),
                        Address.parse(options.getOrDefault("confab.advertise", ""))))
                .toList();
    }

    /**
     * Signs all certificates again, and the authority's own if it would expire before them. Returns the files that have changed. Old and
     * new certificates work together, so an interrupted renewal does no harm, and can be repeated.
     */
    List<Path> renew() {
        Map<Path, X509Certificate> renewed = new LinkedHashMap<>();
        for (Path file : filesNamed(ClusterFiles.CERTIFICATE, "api.pem")) {
            X509Certificate old = Pem.readCertificate(file);
            if (!authority.hasIssued(old)) {
                throw new RefusedException(
                        file + " was not issued by this authority; move its directory away. Nothing was written");
            }
            renewed.put(file, authority.renew(old));
        }
        if (renewed.isEmpty()) {
            throw new RefusedException("found no certificate to renew; copy each host's " + ClusterFiles.CERTIFICATE
                    + " into a directory of its own beside " + root.resolve(AUTHORITY));
        }
        if (authority.isExpiring()) {
            X509Certificate next = authority.renewed().certificate();
            Path own = root.resolve(AUTHORITY).resolve(Authority.CERTIFICATE_FILE);
            filesNamed(Authority.CERTIFICATE_FILE).stream()
                    .filter(file -> !file.equals(own) && authority.hasIssued(Pem.readCertificate(file)))
                    .forEach(file -> renewed.put(file, next));
            renewed.put(own, next); // last, so that a repetition still finds it expiring
        }
        renewed.forEach((file, next) -> ConfigFile.replace(file, Pem.of(next).getBytes(UTF_8)));
        return renewed.keySet().stream().sorted().toList();
    }

    private List<Path> filesNamed(String... names) {
        try (Stream<Path> directories = Files.list(root)) {
            return directories
                    .filter(directory ->
                            !String.valueOf(directory.getFileName()).startsWith("."))
                    .flatMap(directory -> Stream.of(names).map(directory::resolve))
                    .filter(file -> Files.exists(file))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + root.toAbsolutePath() + " (" + e + ")", e);
        }
    }

    private String text(String directory, String name) {
        return new String(ConfigFile.bytes(root.resolve(directory).resolve(name), FormatLimits.DEFAULTS), UTF_8);
    }
}
