package dev.confab.internal.gossip.transport.tls;

import dev.confab.fixtures.Programs;
import dev.confab.gossip.transport.Tls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Makes keys ({@code <name>.key}) and certificates ({@code <name>.pem}) in one folder with the openssl of this machine. */
public final class OpenSsl {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Not LibreSSL, which macOS has under the same name. */
    private static final boolean IS_INSTALLED =
            Programs.output("openssl", "version").matches("(?s).*OpenSSL [3-9].*");

    private final Path folder;
    private final Instant now = Instant.now();

    public OpenSsl(Path folder) {
        Programs.assumeInstalled(IS_INSTALLED, "OpenSSL 3");
        this.folder = folder;
        write("index.txt", "");
        write("ca.cnf", """
                [ca]
                default_ca = all
                [all]
                database = index.txt
                new_certs_dir = .
                rand_serial = yes
                unique_subject = no
                default_md = sha256
                policy = names
                [names]
                commonName = supplied
                [authority]
                basicConstraints = critical, CA:true
                [node]
                extendedKeyUsage = serverAuth, clientAuth
                """);
    }

    /** Makes an authority that is valid between those days, counted from now; a root is its own issuer. */
    public OpenSsl authority(String name, String issuer, int fromDay, int toDay) {
        return sign(name, issuer, fromDay, toDay, name.equals(issuer) ? "authority -selfsign" : "authority");
    }

    /** Makes a node's certificate, and a key if there is none of that name. */
    public OpenSsl node(String name, String issuer, int fromDay, int toDay) {
        return sign(name, issuer, fromDay, toDay, "node");
    }

    private OpenSsl sign(String name, String issuer, int fromDay, int toDay, String extensions) {
        if (!Files.exists(path(name + ".key"))) {
            run("genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out " + name + ".key");
        }
        run("req -new -subj /CN=" + name + " -key " + name + ".key -out request.csr");
        return run("ca -batch -notext -config ca.cnf -in request.csr -cert " + issuer + ".pem -keyfile " + issuer
                + ".key -out " + name + ".pem -startdate " + TIME.format(day(fromDay)) + " -enddate "
                + TIME.format(day(toDay)) + " -extensions " + extensions);
    }

    public Instant day(int day) {
        return now.plus(Duration.ofDays(day));
    }

    public Tls tls(String certificate, String key, String authority) {
        return Tls.pem(path(certificate + ".pem"), path(key + ".key"), path(authority + ".pem"));
    }

    public Path path(String file) {
        return folder.resolve(file);
    }

    /** Returns the contents of those files, one after the other. */
    public String read(String... files) {
        StringBuilder text = new StringBuilder();
        try {
            for (String file : files) {
                text.append(Files.readString(path(file)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    public Path write(String file, String text) {
        try {
            return Files.writeString(path(file), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public OpenSsl run(String arguments) {
        try {
            Process process = new ProcessBuilder(("openssl " + arguments).split(" ", -1))
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new IllegalStateException("openssl " + arguments + " failed: " + output);
            }
            return this;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
