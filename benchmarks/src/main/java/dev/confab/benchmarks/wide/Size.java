package dev.confab.benchmarks.wide;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The fixtures of one size. Each starts when it is first needed. Confined to the main thread. */
final class Size implements AutoCloseable {

    private final int scale;
    private final Path home;
    private final Cleanup run = new Cleanup();
    private final Cleanup row = new Cleanup();
    private @Nullable Site site;
    private @Nullable SecuredSite securedSite;
    private @Nullable Applications applications;

    Size(int scale, Path home) {
        this.scale = scale;
        this.home = home;
    }

    /** How many times the usual size this is. */
    int scale() {
        return scale;
    }

    /** Is closed after each row. */
    Cleanup row() {
        return row;
    }

    /** Is closed after the last row. */
    Cleanup run() {
        return run;
    }

    Path directory(String name) throws IOException {
        return Files.createDirectories(home.resolve(name));
    }

    Site site() throws IOException {
        if (site == null) {
            site = new Site(this, directory("plain"), options -> options, api -> api);
        }
        return site;
    }

    SecuredSite securedSite() throws Exception {
        if (securedSite == null) {
            securedSite = new SecuredSite(this);
        }
        return securedSite;
    }

    Applications applications() throws IOException {
        if (applications == null) {
            applications = new Applications(this);
        }
        return applications;
    }

    @Override
    public void close() {
        run.close();
    }
}
