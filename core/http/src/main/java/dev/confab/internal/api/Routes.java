package dev.confab.internal.api;

import static dev.confab.internal.api.Route.Kind.BLOCKING;
import static dev.confab.internal.api.Route.Kind.MEMORY;
import static dev.confab.internal.api.Route.Kind.QUESTION;
import static dev.confab.internal.api.Route.Kind.REPORT;
import static dev.confab.internal.api.Route.Kind.WITH_BODY;

import dev.confab.internal.api.approval.ApprovalOperation;
import dev.confab.internal.api.approval.ProposalOperations;
import dev.confab.internal.http.Request;
import java.util.List;
import java.util.Objects;

/** All operations. {@code docs/openapi.yaml} describes them, and a test compares the two. */
final class Routes {
    /** The one route that needs no right, so that a user can find out which grant to ask for. */
    static final String CALLER = "/v1/caller";

    static final List<Route> ALL = List.of(
            Route.json("GET " + CALLER, "", MEMORY, NodeOperations::caller),
            Route.json("GET /v1/head", "sync history at", BLOCKING, NodeOperations::head),
            Route.json("GET /v1/status", "wait", BLOCKING, StatusOperation::status),
            Route.json("GET /v1/status/{namespace}", "wait layer", BLOCKING, NamespaceUptake::status),
            Route.json("GET /v1/setup", "", BLOCKING, SetupOperation::setup),
            Route.json("GET /v1/adoption", "revision wait", BLOCKING, AdoptionOperation::adoption),
            Route.json("GET /v1/arrival", "revision wait namespace", BLOCKING, RevisionUptake::of),
            Route.json("GET /v1/uptake/{namespace}", "layer", BLOCKING, NamespaceUptake::of),
            Route.json("POST /v1/client-reports", "", REPORT, ClientOperations::report),
            Route.tagged("/v1/sealing", "pending", MEMORY, SealOperations::list),
            Route.direct("PUT /v1/sealing/{namespace}", "", WITH_BODY, SealOperations::seal),
            Route.direct("POST /v1/reseals/{namespace}", "", BLOCKING, SealOperations::reseal),
            Route.json("GET /v1/access", "principal", MEMORY, AccessOperations::read),
            Route.direct("PUT /v1/access", "mode", BLOCKING, AccessOperations::setMode),
            Route.json("GET /v1/grants", "principal namespace", MEMORY, AccessOperations::explain),
            Route.direct("PUT /v1/grants", "principal namespace right exact", BLOCKING, AccessOperations::grant),
            Route.direct("DELETE /v1/grants", "principal namespace", BLOCKING, AccessOperations::revoke),
            Route.json("GET /v1/denials", "", BLOCKING, AccessOperations::denials),
            Route.json("GET /v1/grants/advice", "principal namespace", BLOCKING, AccessOperations::advise),
            Route.json("GET /v1/client-tokens", "in instances", BLOCKING, ClientTokenViews::list),
            Route.json("POST /v1/client-tokens/{namespace}", "layer for", BLOCKING, ClientTokenOperations::add),
            Route.json("DELETE /v1/client-tokens/{namespace}", "id", BLOCKING, ClientTokenOperations::remove),
            Route.json("GET /v1/token-files", "in", BLOCKING, SetupOperation::tokenFiles),
            Route.json("GET /v1/quotas", "", MEMORY, QuotaOperations::list),
            Route.json("PATCH /v1/quotas/{namespace}", "", WITH_BODY, QuotaOperations::set),
            Route.direct("DELETE /v1/quotas/{namespace}", "", BLOCKING, QuotaOperations::remove),
            Route.json("GET /v1/limits", "", MEMORY, QuotaOperations::limits),
            Route.direct("PUT /v1/limits", "limit max", BLOCKING, QuotaOperations::setLimit),
            Route.json("POST /v1/searches", "after pageBytes first", QUESTION, KeySearch::answer),
            Route.json("POST /v1/plans", "", QUESTION, PlanOperation::plan),
            Route.json("POST /v1/emergency-steps", "", QUESTION, StepOperations::list),
            Route.json("GET /v1/rights", "namespace right", MEMORY, NodeOperations::right),
            Route.json("GET /v1/tree", "in after", BLOCKING, TreeOperations::children),
            Route.json("GET /v1/comparisons", "from to start", BLOCKING, TreeOperations::compare),
            Route.json("GET /v1/entries/{namespace}", "filter after layer", BLOCKING, EntryOperations::entries),
            Route.json("GET /v1/hidden-keys/{namespace}", "", BLOCKING, HiddenKeyViews::ofNamespace),
            Route.json("GET /v1/usage/{namespace}", "filter after layer own", BLOCKING, EntryOperations::usage),
            Route.json("GET /v1/layer-lists/{namespace}", "", BLOCKING, LayerListOperation::lists),
            Route.json("GET /v1/flags/{namespace}", "name after layer rejections", BLOCKING, FlagOperations::list),
            Route.json("GET /v1/flag-switches/{namespace}", "name to layer", BLOCKING, FlagSwitchOperation::plan),
            Route.json("POST /v1/flag-trials/{namespace}", "name after layer", QUESTION, FlagOperations::trial),
            Route.json("POST /v1/texts/{namespace}", "", QUESTION, TextOperations::render),
            Route.json("POST /v1/text-changes", "", QUESTION, TextOperations::changes),
            Route.waiting("/v1/activity", "after", Activity::new),
            Route.waiting("/v1/keys/{namespace}/{key}", "format", Reads::key),
            Route.direct("PUT /v1/keys/{namespace}/{key}", "dryRun expiresAfter", WITH_BODY, Transactions::put),
            Route.direct("DELETE /v1/keys/{namespace}/{key}", "dryRun", BLOCKING, Transactions::remove),
            Route.tagged("/v1/lists/{namespace}", "name", BLOCKING, ListOperations::read),
            Route.direct(
                    "PUT /v1/lists/{namespace}",
                    "dryRun name expiresAfter effectiveAt",
                    WITH_BODY,
                    ListOperations::put),
            Route.direct("DELETE /v1/lists/{namespace}", "dryRun name effectiveAt", BLOCKING, ListOperations::remove),
            Route.json("POST /v1/renumberings/{namespace}", "name without", BLOCKING, ListOperations::renumber),
            Route.direct("POST /v1/transactions", "dryRun", WITH_BODY, Transactions::commit),
            Route.json("GET /v1/proposals/{namespace}", "id", BLOCKING, ProposalOperations::read),
            Route.json("POST /v1/proposals/{namespace}", "id", WITH_BODY, ProposalOperations::propose),
            Route.json("DELETE /v1/proposals/{namespace}", "id revision", BLOCKING, ProposalOperations::close),
            Route.json(
                    "POST /v1/approvals/{namespace}",
                    "dryRun id revision mode duration at steps observe audience",
                    BLOCKING,
                    ApprovalOperation::approve),
            Route.tagged("/v1/namespaces", "in contents after pageBytes", MEMORY, Reads::namespaces),
            Route.json("PATCH /v1/namespaces", "dryRun setByAll", WITH_BODY, Imports::patch),
            Route.waiting("/v1/namespaces/{namespace}", "format", Reads::namespace),
            Route.direct("PUT /v1/namespaces/{namespace}", "dryRun", WITH_BODY, Imports::write),
            Route.direct("PATCH /v1/namespaces/{namespace}", "dryRun", WITH_BODY, Imports::write),
            Route.waiting("/v1/layers/{namespace}", "format without layer", LayerReads::values),
            Route.waiting("/v1/excerpts/{namespace}", "after layer", Excerpts::new),
            Route.tagged("/v1/origins/{namespace}", "key without layer", MEMORY, LayerReads::origins),
            Route.waiting("/v1/changes/{namespace}", "after key prefix pageBytes", Changes::new),
            Route.tagged("/v1/history", "in since last upTo pageBytes", BLOCKING, HistoryOperations::audit),
            Route.tagged("/v1/history/{namespace}", "key last upTo pageBytes", BLOCKING, HistoryOperations::history),
            Route.tagged("/v1/differences/{namespace}", "from to with", BLOCKING, HistoryOperations::difference),
            Route.json("POST /v1/rollbacks/{namespace}", "dryRun withRollouts", WITH_BODY, RollbackOperation::rollback),
            Route.json("GET /v1/schedule-history", "of key since last upTo pageBytes", BLOCKING, ScheduleHistory::page),
            Route.json("GET /v1/shared-commits/{namespace}", "since key", BLOCKING, CommitOperations::shared),
            Route.json(
                    "POST /v1/reverts/{namespace}", "dryRun revision withRollouts", BLOCKING, CommitOperations::revert),
            Route.tagged("/v1/labels/{namespace}", "", MEMORY, LabelOperations::list),
            Route.json("PUT /v1/labels/{namespace}", "label revision move", BLOCKING, LabelOperations::set),
            Route.direct("DELETE /v1/labels/{namespace}", "label", BLOCKING, LabelOperations::remove),
            Route.tagged("/v1/schemas/{namespace}", "", BLOCKING, SchemaOperations::read),
            Route.json("PUT /v1/schemas/{namespace}", "dryRun", WITH_BODY, SchemaOperations::write),
            Route.json("PATCH /v1/schemas/{namespace}", "dryRun", WITH_BODY, SchemaOperations::write),
            Route.json("PUT /v1/descriptions/{namespace}", "dryRun key", WITH_BODY, SchemaOperations::describe),
            Route.tagged("/v1/pending", "details after pageBytes", BLOCKING, PendingOperations::list),
            Route.json("DELETE /v1/pending/{pending}", "", BLOCKING, PendingOperations::cancel),
            Route.json("GET /v1/rollouts", "open digests after pageBytes", MEMORY, RolloutOperations::list),
            Route.json("POST /v1/rollouts", "dryRun fromPlan", WITH_BODY, RolloutOperations::start),
            Route.waiting("/v1/rollouts/{id}", "", RolloutOperations::read),
            Route.json("GET /v1/rollouts/{id}/differences", "", BLOCKING, RolloutOperations::differences),
            Route.json("GET /v1/rollouts/{id}/evidence", "", BLOCKING, RolloutOperations::evidence),
            Route.json("POST /v1/rollouts/{id}/actions/{action}", "", BLOCKING, RolloutOperations::control));

    private Routes() {}

    /** Whether the request may change something. One without a route, or with a malformed query, does not. */
    static boolean isWrite(Request request) {
        try {
            return at(Objects.requireNonNullElse(request.target().getRawPath(), "")).stream()
                    .filter(route -> route.method().equals(request.method()))
                    .anyMatch(route -> !new Query(route, request.target()).isRead());
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** The routes with that path, which is still escaped. */
    static List<Route> at(String path) {
        return ALL.stream()
                .filter(route -> route.pattern().matcher(path).matches())
                .toList();
    }
}
