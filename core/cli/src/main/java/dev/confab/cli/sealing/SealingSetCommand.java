package dev.confab.cli.sealing;

import dev.confab.cli.Report;
import dev.confab.cli.access.PermissionCommand;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.write.Approval;
import dev.confab.cli.write.ForceOption;
import dev.confab.cli.write.WriteOptions;
import dev.confab.internal.api.message.AccessMessages.SealBody;
import dev.confab.internal.api.message.AccessMessages.SealOutcome;
import dev.confab.internal.api.message.NodeMessages;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.NameList;
import dev.confab.internal.write.ClientSealing;
import dev.confab.sealing.PublicSealKey;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "set",
        description = "Seals a prefix to a public key, for good, or rotates its key. Asks first.",
        footer = {
            "  confab sealing set prod/secrets shop/operator/secrets.pub",
            "  openssl genpkey -algorithm X25519 -out acme.key; openssl pkey -in acme.key -pubout -out acme.pub",
            "  confab sealing set prod/acme acme.pub"
        })
final class SealingSetCommand extends PermissionCommand {

    @Parameters(index = "0", paramLabel = "PREFIX", description = "A namespace, and all below it.")
    private String prefix = "";

    @Parameters(index = "1", paramLabel = "PUBLIC_KEY", description = "A PEM file.")
    private Path file = Path.of("");

    @Mixin
    private Approval approval = new Approval();

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    @Mixin
    private ForceOption force = new ForceOption();

    /** The new private key fits no prefix yet. */
    @Override
    protected boolean isDecrypting() {
        return false;
    }

    @Override
    protected Report run(ClusterClient cluster) {
        ClientSealing.requirePrefix(prefix);
        PublicSealKey key = PublicSealKey.pem(file);
        Optional<String> before =
                Optional.ofNullable(cluster.seals().get(prefix)).map(PublicSealKey::id);
        warnOfSharedKey(cluster, key);
        if (before.isEmpty()) {
            confirmSealing(cluster, key);
        } else if (!before.get().equals(key.id())) {
            confirmRotation(before.get(), key);
        }
        SealBody body = new SealBody(Base64.getEncoder().encodeToString(key.toRaw()));
        SealOutcome report = cluster.send(
                writeOptions
                        .addTo(ApiRequest.inNamespace("PUT", "sealing", prefix))
                        .forcedBy(force.get())
                        .withBody(body),
                SealOutcome.class);
        String lack = "read this prefix and lack the key " + key.id()
                + "; restart them with it before anything is written or resealed";
        warnOfNodes(report.nodesLackingKey(), lack);
        warnOfClients(report.nodesLackingKey(), lack);
        List<String> keyless = report.nodesWithoutKey().orElse(List.of());
        String noKey = "read this prefix without any private key; restart them with that of " + key.id()
                + " before anything is written or resealed";
        warnOfNodes(keyless, noKey);
        warnOfClients(keyless, noKey);
        warnOfNodes(
                report.silentNodes(), "did not answer, so their keys are unknown; repeat this command to ask again");
        warnOfClients(
                report.silentNodes(),
                "have stopped reporting, so their keys are unknown; make sure that they have " + key.id());
        return Report.of(report.write())
                .with(
                        remainder(report),
                        Json.object(
                                "prefix",
                                prefix,
                                "keyId",
                                key.id(),
                                "before",
                                before,
                                "plaintext",
                                report.plaintext(),
                                "onOldKeys",
                                report.onOldKeys(),
                                "nodesLackingKey",
                                report.nodesLackingKey(),
                                "nodesWithoutKey",
                                keyless,
                                "olderNodes",
                                report.olderNodes(),
                                "silentNodes",
                                report.silentNodes()));
    }

    private void warnOfSharedKey(ClusterClient cluster, PublicSealKey key) {
        List<String> others = cluster.seals().entrySet().stream()
                .filter(seal -> seal.getValue().equals(key) && !seal.getKey().equals(prefix))
                .map(Map.Entry::getKey)
                .toList();
        if (!others.isEmpty()) {
            program()
                    .warn(key.id() + " is the key of " + String.join(", ", others) + ", whose readers could then read "
                            + prefix + " too");
        }
    }

    private void confirmSealing(ClusterClient cluster, PublicSealKey key) {
        long namespaces = cluster.countNamespaces(prefix);
        if (namespaces == 0) {
            program().warn("there is no namespace at or below " + prefix + " yet (confab get lists the namespaces)");
        }
        confirm("seals " + prefix + " and all below it for good (namespaces so far: " + namespaces + ")", key);
    }

    private void confirmRotation(String before, PublicSealKey key) {
        confirm("replaces the key " + before + " of " + prefix, key);
    }

    private void confirm(String effect, PublicSealKey key) {
        String text = Escapes.line("this " + effect + ": only nodes with the private key of " + key.id()
                + " can read what is written there from now on");
        approval.confirm(program().console(), text, text + "\nDo all readers have that key?");
    }

    /** Names only the first few, since there may be thousands. */
    private void warnOfClients(List<String> names, String problem) {
        List<String> clients = names.stream().filter(NodeMessages::isClient).toList();
        if (!clients.isEmpty()) {
            program().warn("these clients " + problem + ": " + NameList.of(clients));
        }
    }

    private void warnOfNodes(List<String> names, String problem) {
        List<String> nodes =
                names.stream().filter(name -> !NodeMessages.isClient(name)).toList();
        if (!nodes.isEmpty()) {
            program().warn("these nodes " + problem + ": " + String.join(", ", nodes));
        }
    }

    private String remainder(SealOutcome report) {
        return report.plaintext() + report.onOldKeys() > 0
                ? "present values stay as they are: " + report.plaintext() + " in plaintext, "
                        + report.onOldKeys() + " on old keys\n"
                        + SealingResealCommand.advice(prefix, report.onOldKeys() > 0)
                : "";
    }
}
