package dev.confab.internal.api;

import dev.confab.access.Grant;
import dev.confab.internal.api.message.AccessMessages.CallerView;
import dev.confab.internal.api.message.AccessMessages.SealList;
import dev.confab.internal.api.message.AccessMessages.SealView;
import dev.confab.internal.api.message.NodeMessages.HeadView;
import dev.confab.internal.state.access.Grants;
import dev.confab.model.Limit;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** What a client asks before it reads or writes: its rights, the node's position, and the public keys. */
final class NodeOperations {

    private NodeOperations() {}

    static Record caller(Call call) {
        return new CallerView(call.caller().principals(), call.caller().grants(call.state()));
    }

    static Record head(Call call) {
        if (call.query().is("sync")) {
            call.confab().sync().join();
        }
        Boolean hasHistory = call.query().is("history") ? call.confab().awaitHistory(call.timeout()) : null;
        call.refresh();
        return new HeadView(
                call.node().clusterName(),
                call.node().cluster().self().id().name(),
                call.position().toString(),
                call.state().revision(),
                call.confab().leader(),
                call.state().settings().limits().max(Limit.VALUE_BYTES),
                Optional.ofNullable(hasHistory));
    }

    /** The sealed prefixes under which the caller may read something. */
    static Record sealing(Call call) {
        List<Grant> grants = call.caller().grants(call.state());
        return new SealList(call.state().seals().all().stream()
                .filter(seal -> call.mayRead(seal.prefix())
                        || grants.stream().anyMatch(grant -> Grants.covers(seal.prefix(), grant.namespace())))
                .map(seal -> new SealView(
                        seal.prefix(), seal.keyId(), Base64.getEncoder().encodeToString(seal.rawPublicKey())))
                .toList());
    }
}
