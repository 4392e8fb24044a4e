package dev.confab.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The page of the simulations, in which {@link FleetReport} and {@link WholeReport} each own one section. */
final class FleetPage {

    private static final Path FILE = Path.of("benchmarks", "fleet.md");

    private FleetPage() {}

    /** Replaces the section with the same heading, or adds it. */
    static void write(String section) throws IOException {
        String page = Files.exists(FILE) ? Files.readString(FILE) : "# Simulated fleets\n";
        Files.createDirectories(FILE.getParent());
        Files.writeString(FILE, withSection(page, section));
    }

    static String withSection(String page, String section) {
        String heading = section.substring(0, section.indexOf('\n'));
        int start = page.indexOf(heading);
        if (start < 0) {
            return page + "\n" + section;
        }
        int end = page.indexOf("\n## ", start);
        return page.substring(0, start) + section + (end < 0 ? "" : page.substring(end));
    }
}
