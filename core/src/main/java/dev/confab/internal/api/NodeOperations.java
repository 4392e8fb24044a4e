package dev.confab.internal.api;

import dev.confab.access.Grant;
import dev.confab.internal.json.Json;
import dev.confab.internal.state.access.Grants;
import dev.confab.model.Limit;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** What a client asks before it reads or writes: its rights, the node's position, and the public keys. */
final class NodeOperations {

    private NodeOperations() {}

    static Map<String, ?> caller(Call call) {
        List<String> principals = call.caller().principals();
        return Json.object(
                "principals",
                principals,
                "grants",
                call.caller().grants(call.state()).stream()
                        .map(grant -> Json.object(
                                "principal", grant.principal(), "namespace", grant.namespace(), "right", grant.right()))
                        .toList());
    }

    static Map<String, ?> head(Call call) {
        if (call.query().is("sync")) {
            call.confab().sync().join();
        }
        Boolean hasHistory = call.query().is("history") ? call.confab().awaitHistory(call.timeout()) : null;
        call.refresh();
        return Json.object()
                .with("cluster", call.node().clusterName())
                .with("node", call.node().cluster().self().id())
                .with("position", call.position())
                .with("revision", call.state().revision())
                .with("leader", call.confab().leader())
                .with("valueBytesMax", call.state().settings().limits().max(Limit.VALUE_BYTES))
                .with("history", hasHistory);
    }

    /** The sealed prefixes under which the caller may read something. */
    static Map<String, ?> sealing(Call call) {
        List<Grant> grants = call.caller().grants(call.state());
        return Json.object(
                "prefixes",
                call.state().seals().all().stream()
                        .filter(seal -> call.mayRead(seal.prefix())
                                || grants.stream().anyMatch(grant -> Grants.covers(seal.prefix(), grant.namespace())))
                        .map(seal -> Json.object(
                                "prefix",
                                seal.prefix(),
                                "keyId",
                                seal.keyId(),
                                "publicKey",
                                Base64.getEncoder().encodeToString(seal.rawPublicKey())))
                        .toList());
    }
}
