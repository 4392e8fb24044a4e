package dev.confab.internal.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.access.AccessMode;
import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.internal.state.Applied;
import dev.confab.internal.state.Assignment;
import dev.confab.internal.state.BatchItem;
import dev.confab.internal.state.Client;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.access.Caller;
import dev.confab.internal.state.access.Grants;
import dev.confab.internal.state.access.MissingRight;
import dev.confab.model.ImportMode;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Voters find the namespaces of a source in its record, as {@link FileEntry} writes it. */
final class SourceRecordAccessTest {

    private final Client client = Client.foundedWithRules(Rules.GRANTS);

    @Test
    void shouldLetOnlyWritersOfAllItsNamespacesChangeTheRecord() {
        client.send(Grants.setMode(AccessMode.ENFORCING));
        client.send(Grants.grant(new Grant("cert:a", "team a", Right.WRITE)));
        client.send(Grants.grant(new Grant("cert:b", "team b", Right.WRITE)));

        assertThat(deniedIn("a")).isEqualTo("config");
        assertThat(deniedIn("a", "team a/x", "team b/x")).isEqualTo("team b/x");
        assertThat(deniedIn("a", "team a/x")).isEmpty();
        assertThat(deniedIn("b", "team b/x")).isEqualTo("team a/x");
        assertThat(deniedIn("b")).isEqualTo("team a/x");
    }

    @Test
    void shouldLetNoOtherTenantOccupyTheDefaultNameOfASource() {
        client.send(Grants.setMode(AccessMode.ENFORCING));
        client.send(Grants.grant(new Grant("cert:a", "team a", Right.WRITE)));
        client.send(Grants.grant(new Grant("cert:owner", "config", Right.WRITE)));
        assertThat(deniedIn("a", "team a/x")).isEmpty();

        assertThat(deniedIn("owner", "config/x")).isEmpty();

        assertThat(deniedIn("a", "team a/x")).isEqualTo("config/x");
    }

    /** Writes the record of files for those namespaces, and returns where a right is missing. */
    private String deniedIn(String certificate, String... namespaces) {
        TreeMap<String, String> files = new TreeMap<>();
        for (String namespace : namespaces) {
            files.put(files.size() + ".yaml", new FileEntry("00", ImportMode.MERGE, List.of("eu"), namespace).text());
        }
        String name = SystemNamespaces.source("config");
        PublicationRecord present = PublicationRecord.of(client.machine.state().namespace(name));
        Assignment next =
                new Assignment(name, ImportMode.REPLACE, present.followedBy(files, Optional.empty(), "node", false));
        BatchItem item = new BatchItem.Whole(client.request(new Command.Assign(List.of(), List.of(next))));
        Applied applied = client.machine.apply(item, Caller.ofCertificate(certificate, false), Client.NOON);
        return MissingRight.in(applied.decision()).map(MissingRight::namespace).orElse("");
    }
}
