package dev.confab.internal.api.message;

import dev.confab.access.AccessMode;
import dev.confab.access.ExactRead;
import dev.confab.access.Grant;
import dev.confab.access.Permission;
import dev.confab.access.Right;
import dev.confab.internal.api.message.ValueMessages.PendingView;
import dev.confab.internal.api.message.WriteMessages.WriteView;
import dev.confab.internal.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Grants and seals. */
public interface AccessMessages {

    record CallerView(List<String> principals, Optional<String> name, List<Grant> grants, List<ExactRead> exactReads) {}

    record SealList(List<SealView> prefixes) {}

    record SealView(
            String prefix,
            String keyId,
            String publicKey,
            Optional<Map<String, Long>> pending,
            @Json.Flag boolean partial) {}

    record AccessView(AccessMode mode, List<Grant> grants, List<ExactRead> exactReads, Optional<HolderView> holder) {}

    /**
     * The one principal whose grants were asked for.
     *
     * @param hasOtherGrants whether it also has grants or exact reads that the caller may not see
     */
    record HolderView(String principal, boolean voter, boolean hasOtherGrants) {}

    record PermissionView(
            String principal,
            String namespace,
            AccessMode mode,
            Optional<Right> right,
            boolean voter,
            List<Grant> grants,
            List<Grant> groupGrants) {

        public static PermissionView of(Permission is) {
            return new PermissionView(
                    is.principal(), is.namespace(), is.mode(), is.right(), is.isVoter(), is.grants(), is.groupGrants());
        }

        public Permission toPermission() {
            return new Permission(principal, namespace, mode, voter, grants, groupGrants);
        }
    }

    record RevocationView(
            WriteView write,
            List<Grant> remaining,
            List<PendingView> pending,
            List<String> rollouts,
            PermissionView left) {}

    /** Each file is a text with its node. */
    record TokenFileList(List<String> files, List<String> silent) {}

    record DenialList(List<DenialView> denials) {}

    record DenialView(
            String principal, String namespace, Right right, boolean enforced, long count, Instant last, Now now) {

        /** What would become of the same request now. A denial names the user, but not the groups of the token. */
        public enum Now {
            GRANTED,
            GROUP_GRANTED,
            MISSING,
            IMPOSSIBLE
        }
    }

    record SealBody(String publicKey) {}

    record SealOutcome(
            WriteView write,
            long plaintext,
            long onOldKeys,
            List<String> nodesLackingKey,
            Optional<List<String>> nodesWithoutKey,
            List<String> olderNodes,
            List<String> silentNodes) {}

    record ResealView(
            String keyId,
            List<ResealedValue> rewritten,
            List<ResealedValue> skipped,
            List<ResealedValue> pending,
            Optional<String> warning) {}

    /** Without a key id it is or was plaintext. */
    record ResealedValue(String namespace, String key, Optional<String> keyId, Optional<String> note) {}

    /** Why a grant for a principal may never match, and what its revocation would leave. */
    record GrantAdvice(Optional<String> mismatch, Optional<String> lastAdministrator, List<String> tenantsBelow) {}

    record QuotaList(List<QuotaView> quotas, List<String> warnings, List<String> notes) {}

    record QuotaView(String prefix, Map<String, Long> max, Map<String, Long> used) {}

    record QuotaBody(Map<String, Long> max) {}

    record LimitList(List<LimitView> limits) {}

    record LimitView(String limit, long max, Optional<Long> used, boolean changeable) {}
}
