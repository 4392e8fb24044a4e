package dev.confab.internal.api;

import static dev.confab.testing.GeneratedTable.code;
import static dev.confab.testing.GeneratedTable.plain;

import dev.confab.testing.GeneratedTable;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class DocumentedRoutesTest {

    @Test
    void shouldListEachRouteWithItsSummary() throws IOException {
        GeneratedTable table = new GeneratedTable("Route", "Summary");
        for (Route route : Routes.ALL) {
            table.addRow(
                    code(route.method() + " " + route.path()),
                    plain(OpenApi.operation(route).text("summary")));
        }

        table.assertCurrent(Path.of("../../docs/reference/routes.md"), "routes");
    }
}
