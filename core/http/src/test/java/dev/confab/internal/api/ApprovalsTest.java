package dev.confab.internal.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.access.AccessMode;
import dev.confab.access.Right;
import dev.confab.history.HistoryOptions;
import dev.confab.http.HttpApi;
import dev.confab.internal.api.ApiClient.Answer;
import dev.confab.internal.api.approval.Approvers;
import dev.confab.internal.api.approval.ProposalWrites;
import dev.confab.internal.api.caller.ApiCaller;
import dev.confab.internal.api.caller.ApproverCaller;
import dev.confab.internal.api.caller.JwtCaller;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.queue.AnswerBudget;
import dev.confab.internal.http.Request;
import dev.confab.internal.http.Response;
import dev.confab.internal.json.TestJson;
import dev.confab.internal.node.Node;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.EndedSteps;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import dev.confab.internal.state.access.Caller;
import dev.confab.internal.state.access.Grants;
import dev.confab.internal.token.TokenVerifier;
import dev.confab.model.Outcome;
import dev.confab.model.Pending;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ann and Bob approve, Dev only proposes, and none of them may write to {@code prod}. */
@Tag("slow")
final class ApprovalsTest {
    private static final String KEY = "proposal-0123456789abcdef-secret";
    private static final int RACES = 200;
    private static final int RACES_AFTER_CLAIM = 15;
    private static final String A_IS_2 = "{'values':{'a':'2'}}";
    private static final String ROLLOUT = "{'mode':'rollout','steps':'10%, 50%','observe':'1h','audience':'requests'}";

    private static ServedCluster served;
    private static Confab voter;
    private static ApiClient ann;
    private static ApiClient bob;
    private static ApiClient dev;
    private static ApiClient writer;
    private static int count;
    private String id = "";
    private String target = "";
    private long revision;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        served = new ServedCluster(
                home,
                api -> api.console().proposals("asked").approvals("prod", "secret", "ungranted"),
                HistoryOptions.DEFAULT.commits(2 * ProposalWrites.COMMITS_MAX));
        voter = served.voter;
        voter.access().grant("cert:gateway", "asked", Right.WRITE).join();
        for (String prefix : List.of("prod", "secret", "ungranted", "unlisted")) {
            voter.access().grant("group:all", prefix, Right.READ).join();
        }
        voter.access().grant("group:all", "asked", Right.WRITE).join();
        voter.access().grant("group:leads", "asked", Right.SCHEMA).join();
        voter.access().grant("user:wes", "prod", Right.WRITE).join();
        voter.access().enforce().join();
        served.node.sync().join();
        ann = user("ann", "all", "leads");
        bob = user("bob", "all", "leads");
        dev = user("dev", "all");
        writer = user("wes", "all");
    }

    @AfterAll
    static void close() {
        served.close();
    }

    @BeforeEach
    void useNewTarget() {
        target = "prod/app" + ++count;
        voter.map(target).put("a", "1").join();
    }

    @Test
    void shouldMarkAnApprovedFlagOff() {
        voter.map(target).put("flags.x", "true").join();
        useNewId();
        revision = dev.send("PUT keys/" + home() + "/" + key() + "?because=slow+(flag+off)&expiresAfter=1h "
                        + text("{'values':{'flags.x':'false'}}", "{}"))
                .json()
                .number("revision");

        bob.send(approval(""), "If-Match", approve(bob, "&dryRun=true").json().text("position"))
                .is("200");

        assertThat(EndedSteps.isMarkedOff(
                        NodeAccess.CONFAB.get().node(served.node).replica().state(), target, "flags.x"))
                .isTrue();
    }

    @Test
    void shouldWriteForASecondPersonAndRecordBoth() {
        propose(dev, A_IS_2, "{}");
        TestJson tried = approve(bob, "&dryRun=true").json();
        assertThat(tried.objects("differences")).hasSize(1);
        assertThat(value("a")).isEqualTo("1");

        bob.send(approval(""), "If-Match", tried.text("position")).is("200");

        assertThat(value("a")).isEqualTo("2");
        assertThat(lastCommit(target).text("author")).isEqualTo("user:bob (via cert:gateway)");
        assertThat(lastCommit(target).text("reason"))
                .isEqualTo("[console node] Proposal " + id + " (revision " + revision + ") of user:dev. why");
        assertThat(lastCommit(home()).text("author")).isEqualTo("user:bob");
        approve(ann, "").is("409 conflict");
    }

    @Test
    void shouldWriteOnceForTwoApprovers() {
        propose(dev, A_IS_2, tomorrow());

        List<CompletableFuture<Answer>> answers =
                Stream.of(ann, bob).map(one -> one.start(approval(""))).toList();

        assertThat(answers).map(answer -> answer.join().status()).containsExactlyInAnyOrder("200", "409 conflict");
        assertThat(pending()).hasSize(1);
    }

    /** Every other race is about one proposal. The third writer changes another key, or in every fifth race the proposed one. */
    @Test
    void shouldWriteEachProposalOnceOrLeaveItOpenInARace() {
        for (int race = 0; race < RACES; race++) {
            useNewTarget();
            boolean isLater = race % 4 > 1;
            boolean isOvertaken = race % 5 == 0;
            List<String> ids = new ArrayList<>();
            List<String> approvals = new ArrayList<>();
            for (String key : race % 2 == 0 ? List.of("a", "b") : List.of("a")) {
                propose(dev, "{'values':{'" + key + "':'2'}}", isLater ? tomorrow() : "{}");
                ids.add(id);
                approvals.add(approval(""));
            }

            List<CompletableFuture<Answer>> answers = List.of(
                    bob.start(approvals.get(0)),
                    (race % 3 == 0 ? writer : ann).start(approvals.get(approvals.size() - 1)));
            for (int i = 0; i < 3; i++) {
                voter.map(target).put(isOvertaken ? "a" : "other", "x" + i).join();
            }
            long approved = answers.stream()
                    .filter(answer -> answer.join().status().equals("200"))
                    .count();

            assertWrittenOnceOrOpen(ids, approved);
            assertThat(approved).as("race %d", race).isBetween(ids.size() - (isOvertaken ? 1L : 0L), (long) ids.size());
            pending().forEach(schedule -> voter.cancel(schedule).join());
        }
    }

    private void assertWrittenOnceOrOpen(List<String> ids, long approved) {
        served.node.sync().join();
        List<String> reasons = Stream.concat(
                        pending().stream().map(Pending::reason),
                        ann.send("GET history/" + target).json().objects("commits").stream()
                                .map(commit -> commit.text("reason")))
                .filter(reason -> reason.contains("Proposal "))
                .toList();
        assertThat(reasons).hasSize((int) approved);
        for (String each : ids) {
            boolean isListed =
                    voter.map(home()).get("proposal-" + each + "-secret").isPresent();
            assertThat(reasons).filteredOn(reason -> reason.contains(each)).hasSize(isListed ? 0 : 1);
        }
    }

    @Test
    void shouldWriteAfterAChangeOfOtherKeysSinceThePreview() {
        propose(dev, A_IS_2, "{}");
        String shown = approve(bob, "&dryRun=true").json().text("position");
        voter.map(target).put("other", "1").join();

        bob.send(approval(""), "If-Match", shown).is("200");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rollout", "schema", "value"})
    void shouldWriteAForcedProposalOnlyAfterAPreviewOfTheLastChange(String change) {
        proposeForced(A_IS_2, "{}", "flag-type");
        String old = approve(bob, "&dryRun=true").json().text("position");
        switch (change) {
            case "rollout" -> startRollout();
            case "schema" ->
                served.admin
                        .send("PUT schemas/" + target + " {'rules':{'a':'max-length=1'}}")
                        .is("200");
            default -> voter.map(target).put("other", "1").join();
        }
        served.node.sync().join();
        String recent = approve(bob, "&dryRun=true").json().text("position");

        bob.send(approval(""), "If-Match", old).is("409 conflict");
        assertThat(ann.send("GET head?sync=true").json().text("position"))
                .as("not claimed")
                .isEqualTo(recent);

        bob.send(approval(""), "If-Match", recent).is("200");
    }

    @Test
    void shouldNotWriteANewPasswordBesideASealedLayer() {
        voter.sealing(target + "/secrets")
                .to(TestSealKey.generate().publicKey())
                .join();
        propose(dev, "{'values':{'smtp.password':'hunter2'}}", "{}");

        assertThat(approve(bob, "").is("422 breaking-write").text()).contains("plaintext");
        assertThat(voter.map(target).toMap()).doesNotContainKey("smtp.password");
    }

    @Test
    void shouldNotStoreAProposalWithANewPasswordBesideASealedLayer() {
        voter.sealing(target + "/secrets")
                .to(TestSealKey.generate().publicKey())
                .join();
        served.admin
                .send("PUT schemas/" + target + " {'rules':{'size':'max-length=1'}}")
                .is("200");
        String password = "{'values':{'smtp.password':'hunter2'}}";
        Function<String, Answer> post = text -> {
            useNewId();
            return dev.send("POST proposals/" + target + "?id=" + id + " {'text':'" + text.replace("'", "\\'") + "'}");
        };

        for (String text : List.of(
                text(password, "{}"),
                text(password, ROLLOUT),
                forcedText(password, "{}", "placeholder"),
                text("{'values':{'smtp.password':'hunter2','list[1]':'x'}}", "{}"))) {
            assertThat(post.apply(text).is("422 breaking-write").text())
                    .contains("[plaintext]")
                    .doesNotContain("hunter2");
        }
        String besideABrokenRule = text("{'values':{'smtp.password':'hunter2','size':'many'}}", "{}");
        assertThat(post.apply(besideABrokenRule).is("422 invalid-value").text())
                .contains("size")
                .doesNotContain("hunter2");

        assertThat(voter.map(home()).toMap()).isEmpty();
        post.apply(forcedText(password, "{}", "plaintext")).is("200");
        post.apply(text("{'values':{'list[1]':'x'}}", "{}")).is("200");
    }

    @Test
    void shouldAbortNoRolloutThatStartsDuringTheApproval() {
        for (int race = 0; race < RACES_AFTER_CLAIM; race++) {
            useNewTarget();
            propose(dev, A_IS_2, "{}");
            CompletableFuture<Answer> approval = approveUntilClaimed();

            String rollout = startRollout();

            approval.join();
            assertThat(voter.rollout(rollout).abort().join()).isInstanceOf(Outcome.Committed.class);
        }
    }

    @Test
    void shouldStartARolloutThoughOtherKeysChangeDuringTheApproval() {
        for (int race = 0; race < RACES_AFTER_CLAIM; race++) {
            useNewTarget();
            propose(dev, A_IS_2, ROLLOUT);
            CompletableFuture<Answer> approval = approveUntilClaimed();

            for (int i = 0; i < 3; i++) {
                voter.map(target).put("other", "x" + i).join();
            }

            writer.send("POST rollouts/" + approval.join().json().text("id") + "/actions/abort")
                    .is("200");
        }
    }

    @ParameterizedTest
    @CsvSource({"19, 200, approved", "20, 409, open"})
    void shouldTryTheWriteTwentyTimesWhileOtherKeysChange(int changes, int status, String state) {
        propose(dev, A_IS_2, "{}");
        AtomicInteger left = new AtomicInteger(changes);

        Response answer = approveWith(() -> {
            if (served.node.map(home()).get("proposal-" + id + "-claim").isPresent() && left.getAndDecrement() > 0) {
                voter.map(target).put("other", "x" + left).join();
            }
        });

        assertThat(answer.status()).isEqualTo(status);
        assertThat(read(dev).text("state")).isEqualTo(state);
    }

    @Test
    void shouldReportTheWriteWithAWarningIfItCannotRemoveTheProposal() {
        propose(dev, A_IS_2, "{}");

        Response answer = approveWith(() -> {
            if (served.node.map(target).get("a", "").equals("2")) {
                voter.map(home()).put(key(), "overwritten").join();
            }
        });

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.text()).contains("committed", "take that off the list");
    }

    @Test
    void shouldNotWriteAgainWhatWasWrittenAndUndoneButNotRemoved() {
        propose(dev, A_IS_2, "{}");
        writer.send("PUT keys/" + target + "/a?because=%5Bconsole+x%5D+Proposal+" + id + "+(revision+" + revision
                        + ") 2")
                .is("200");
        voter.map(target).put("a", "1").join();

        assertRefused(bob, "approved already");
        dev.send("DELETE proposals/" + target + "?id=" + id + "&revision=" + revision)
                .is("200");
        assertThat(lastCommit(home()).text("reason")).isEqualTo("Approved");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", ROLLOUT, "rollback"})
    void shouldWriteNothingOnceItIsWithdrawn(String kind) {
        for (int race = 0; race < RACES_AFTER_CLAIM; race++) {
            useNewTarget();
            long last = voter.map(target).put("a", "3").join().revision();
            if (kind.equals("rollback")) {
                proposeRollback("{'undo':" + last + "}");
            } else {
                propose(dev, A_IS_2, kind);
            }
            CompletableFuture<Answer> approval = approveUntilClaimed();

            long removed = voter.map(home()).remove(key()).join().revision();

            approval.join();
            served.node.sync().join();
            read(dev).findObject("approval").ifPresent(written -> {
                assertThat(written.number("revision")).isLessThan(removed);
                if (kind.equals(ROLLOUT)) {
                    voter.rollout(written.text("rollout")).abort().join();
                }
            });
        }
    }

    @Test
    void shouldGoStaleByAMoveIfItHasAnOrder() {
        writer.send("PUT namespaces/" + target + " {'values':{'b':'1','a':'1','c':'1'}}")
                .is("200");
        propose(dev, "{'values':{'d':'2'},'order':['d','b','a','c']}", "{}");

        writer.send("PUT namespaces/" + target + " {'values':{'c':'1','b':'1','a':'1'}}")
                .is("200");

        assertRefused(bob, "has changed since");
    }

    @Test
    void shouldGoStaleBeyondTheCommitsInWhichItLooksForAnEarlierWrite() {
        propose(dev, A_IS_2, "{}");
        for (int i = 0; i < ProposalWrites.COMMITS_MAX; i++) {
            voter.map(target).put("other", "v" + i).join();
        }
        served.node.sync().join();
        assertThat(read(bob).text("state")).isEqualTo("open");

        voter.map(target).put("other", "last").join();
        served.node.sync().join();

        assertThat(read(bob).text("state")).isEqualTo("stale");
    }

    @Test
    void shouldAdviseAProposalAndNoGrantIfItDeniesAProposersWrite() {
        String put = "PUT keys/" + target + "/a";

        assertThat(List.of(
                        dev.send(put + " 2").is("403 denied").text(),
                        dev.send(put + "?dryRun=true 2").is("200").text()))
                .allSatisfy(
                        answer -> assertThat(answer).contains("need a proposal").doesNotContain("WRITE"));
        assertThat(dev.send("PUT keys/unlisted/app/a 2").text()).contains("WRITE");
    }

    @Test
    void shouldRemoveTheProposalHoweverLongTheApproversRemarkIs() {
        propose(dev, A_IS_2, "{}");

        approve(bob, "&because=" + "x".repeat(1020)).is("200");

        assertThat(read(dev).findObject("removal")).isPresent();
    }

    @Test
    void shouldNotTakeTheWriteOfOneProposalForThatOfItsTwin() {
        useNewId();
        String change = "{'namespace':'%s','key':'" + key() + "','expiresAfter':'1h','value':'%s'}";
        revision = dev.send("POST transactions {'changes':["
                        + change.formatted(home(), text(A_IS_2, "{}").replace("'", "\\'")) + ","
                        + change.formatted(
                                "asked/prod", text("{'values':{'b':'3'}}", "{}").replace("'", "\\'"))
                        + "]}")
                .json()
                .number("revision");

        assertRefused(bob, "another proposal of its id");

        assertThat(ann.send("GET proposals/prod?id=" + id).json().text("state")).isEqualTo("invalid");
    }

    @Test
    void shouldFindATwinThatIsPermanent() {
        useNewId();
        String text = text(A_IS_2, "{}").replace('\'', '"');
        revision = voter.transaction()
                .put(home(), key(), text)
                .put("asked/prod", key(), text)
                .commit()
                .join()
                .revision();

        assertRefused(writer, "another proposal of its id");
    }

    @Test
    void shouldNotJudgeAProposalForSomebodyWhoCannotReadItsTarget() {
        voter.access().grant("user:outsider", home(), Right.READ).join();
        propose(dev, A_IS_2, "{}");
        voter.map(target).put("a", "3").join();
        served.node.sync().join();

        assertThat(read(user("outsider")).text("state")).isEqualTo("invalid");
        assertThat(read(dev).text("state")).isEqualTo("stale");
    }

    @Test
    void shouldShowThatAMalformedProposalWasRejected() {
        store(dev, "&expiresAfter=1h", "not json");

        ann.send("DELETE proposals/" + target + "?id=" + id + "&revision=" + revision)
                .is("200");

        assertThat(read(dev).text("state")).isEqualTo("rejected");
    }

    @Test
    void shouldStoreOnlyWhatCouldBeApprovedAndMaskItsSecrets() {
        useNewId();
        Function<String, Answer> post = part -> dev.send("POST proposals/" + target + "?id=" + id + " {'text':'"
                + text(part, "{}").replace("'", "\\'") + "'}");
        post.apply("{'values':{'a':2}}").is("409 refused");

        post.apply("{'values':{'password':'hunter2'}}").is("200");

        String masked = "GET proposals/" + target + "?masked=true&id=" + id;
        assertThat(bob.send(masked).is("200").text()).doesNotContain("hunter2");
        assertThat(bob.send(masked + "&reveal=" + key()).text()).contains("hunter2");
        target = "secret/app";
        assertThat(post.apply(A_IS_2).is("409 refused").text()).contains("sealed");
    }

    @Test
    void shouldLetAWriterApproveWithTheirOwnRightsAndTiming() {
        propose(dev, A_IS_2, "{'mode':'scheduled','at':'2020-01-01T00:00:00Z'}");
        assertThat(read(writer).text("state")).isEqualTo("overdue");
        assertThat(read(writer).text("approveAs")).isEqualTo("writer");

        approve(writer, "&mode=temporary&duration=1h&because=mine").is("200");

        assertThat(lastCommit(target).text("author")).isEqualTo("user:wes");
        assertThat(lastCommit(target).text("reason")).endsWith("of user:dev. mine");
        assertThat(pending()).singleElement().isInstanceOf(Pending.Expiry.class);
        assertThat(read(dev).object("approval").text("author")).isEqualTo("user:wes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "expired,+put+at+revision+1=closed",
                "Withdrawn=closed",
                "Approved=closed",
                "Approved+for+the+node+to+write=closed",
                "Rejected.+No=rejected"
            })
    void shouldBelieveOnlyAReasonThatTheRemoverCouldCause(String sample) {
        propose(ann, A_IS_2, "{}");

        dev.send("DELETE keys/" + home() + "/" + key() + "?because=" + sample.split("=", -1)[0])
                .is("200");

        assertThat(read(ann).text("state")).isEqualTo(sample.split("=", -1)[1]);
    }

    @Test
    void shouldKnowAnExpiryAndAWithdrawal() {
        store(dev, "&expiresAfter=1s", text(A_IS_2, "{}"));
        await().until(() -> read(ann).text("state").equals("expired"));

        propose(dev, A_IS_2, "{}");
        dev.send("DELETE proposals/" + target + "?id=" + id + "&revision=" + revision)
                .is("200");
        assertThat(read(ann).text("state")).isEqualTo("withdrawn");
    }

    @Test
    void shouldSendNobodyToWriteWhereApprovalsAreRequired() {
        propose(user("dan", "all"), A_IS_2, "{}");

        assertThat(read(dev).text("cannotApprove")).isEqualTo("user:dev needs SCHEMA on " + home());
        assertThat(dev.send("GET rights?right=WRITE&namespace=" + target).json().text("missing"))
                .doesNotContain("WRITE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'undo':LAST}", "{'to':BEFORE}", "{'to':BEFORE,'key':'a'}"})
    void shouldHoldAnApprovedRollbackAgainstFiles(String rollback) {
        long last = voter.map(target).put("a", "2").join().revision();
        proposeRollback(rollback.replace("LAST", "" + last).replace("BEFORE", "" + (last - 1)));

        approve(bob, "").is("200");

        assertThat(value("a")).isEqualTo("1");
        assertThat(read(dev).text("state")).isEqualTo("approved");
        assertThat(emergencySteps()).contains(target);
    }

    @Test
    void shouldRefuseARollbackThatIsStaleOrHidesANamespace() {
        long last = voter.transaction()
                .put(target, "a", "2")
                .put(target + "/below", "a", "2")
                .commit()
                .join()
                .revision();
        proposeRollback("{'undo':" + last + "}");
        assertRefused(writer, "other namespaces");

        proposeRollback("{'to':" + (last - 1) + "}");
        voter.map(target).put("other", "1").join();
        assertRefused(bob, "has changed since");
    }

    /** Nobody could have seen what it brings back. */
    @Test
    void shouldRefuseARollbackToARevisionThatIsNotBeforeTheProposal() {
        proposeRollback("{'to':" + (voter.map(target).put("a", "2").join().revision() + 1) + "}");

        assertRefused(bob, "later than itself");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldHoldAnApprovedFlagOffAgainstFilesWhateverItsReason(boolean isByWriter) {
        voter.map(target).put("flags.login", "true").join();
        store(dev, "x".repeat(980) + "+(flag+off)&expiresAfter=1h", text("{'values':{'flags.login':'false'}}", "{}"));

        (isByWriter ? approve(writer, "&because=other+words") : approve(bob, "")).is("200");

        assertThat(emergencySteps()).contains("flags.login");
    }

    @Test
    void shouldRefuseTheProposerAndAllWhoAreNoApprovers() {
        propose(ann, A_IS_2, "{}");

        assertRefused(ann, "their own proposal");
        assertRefused(dev, "SCHEMA");
        assertRefused(user("blind", "leads"), "READ");
        ann.send("PUT keys/" + target + "/a 2").is("403 denied");
        approve(bob, "&force=true").is("400 bad-request");
        approve(bob, "&mode=temporary").is("400 bad-request");
        approve(bob, "&as=user:cy").is("400 bad-request");
        approve(bob, "").is("200");
    }

    @Test
    void shouldRefuseAProposalUnderAnotherNameOrOfATokenFile() {
        store(ann, "&expiresAfter=1h&as=user:dev", text(A_IS_2, "{}"));
        assertRefused(ann, "under their own name");

        propose(served.admin, A_IS_2, "{}");
        assertRefused(ann, "under their own name");
    }

    @Test
    void shouldRefuseOneThatWasOverwritten() {
        propose(dev, A_IS_2, "{}");
        String reviewed = approval("");
        revision = ann.send(
                        "PUT keys/" + home() + "/" + key() + "?expiresAfter=1h " + text("{'values':{'a':'3'}}", "{}"))
                .json()
                .number("revision");

        bob.send(reviewed).is("409 conflict");
        assertRefused(bob, "overwritten");
        assertThat(read(bob).text("author")).isEqualTo("user:ann");
    }

    @Test
    void shouldRefuseOneThatIsPermanentOrBroughtBack() {
        store(ann, "", text(A_IS_2, "{}"));
        assertRefused(bob, "proposer is unknown");

        propose(dev, A_IS_2, "{}");
        ann.send("DELETE keys/" + home() + "/" + key()).is("200");
        revision = ann.send("POST rollbacks/" + home() + " {'to':'" + revision + "'}")
                .json()
                .number("revision");
        assertRefused(bob, "brought back");
    }

    @Test
    void shouldRefuseOneFromBeforeGrantsWereEnforced() {
        voter.access().observe().join();
        useNewId();
        revision = voter.as("user:dev")
                .transaction()
                .put(home(), key(), text(A_IS_2, "{}").replace('\'', '"'), Duration.ofHours(1))
                .commit()
                .join()
                .revision();
        voter.access().enforce().join();
        served.node.sync().join();

        assertRefused(bob, "before grants were enforced");
    }

    /** The voters judged that commit by the earlier mode. */
    @Test
    void shouldRefuseOneFromTheCommitThatEnforcedGrants() {
        voter.access().observe().join();
        useNewId();
        var enforce = (Command.Update) Grants.setMode(AccessMode.ENFORCING);
        var store = new Operation.Put(home(), key(), text(A_IS_2, "{}").replace('\'', '"'), Duration.ofHours(1));
        Command both =
                new Command.Update(List.of(), List.of(enforce.operations().get(0), store), false);
        revision = NodeAccess.CONFAB
                .get()
                .node(voter)
                .write("user:dev", "", both, Duration.ofSeconds(20))
                .join()
                .revision();

        assertRefused(bob, "before grants were enforced");
    }

    @Test
    void shouldNameTheMissingGrantOutsideItsPrefixes() {
        target = "unlisted/app";
        propose(dev, A_IS_2, "{}");

        assertThat(approve(bob, "").is("403 denied").text()).contains("user:bob", "WRITE");
    }

    @Test
    void shouldCountOnlyUsersOfOneIssuerAsTwoPeople() {
        var approver = Caller.ofToken("user:ann", List.of());
        for (String author : List.of("user@ci:bob", "user:ann [Ann]", "user:ann [x] [y]", "user:bob (via user:ann)")) {
            assertThatThrownBy(() -> Approvers.requireOtherPerson(author, approver))
                    .as(author)
                    .isInstanceOf(Problem.class);
        }
        Approvers.requireOtherPerson("user:anna [user:ann]", approver);
    }

    @Test
    void shouldRefuseAStaleProposalAndAStalePreview() {
        propose(dev, "{'values':{'l[..]':null,'l[0]':'x'}}", "{}");
        String shown = approve(bob, "&dryRun=true").json().text("position");

        served.admin
                .send("PUT schemas/" + target + " {'rules':{'a':'max-length=1'}}")
                .is("200");
        bob.send(approval(""), "If-Match", shown).is("409 conflict");
        assertThat(approve(bob, "&dryRun=true").text()).contains("\"accepted\":true");

        voter.transaction()
                .put(target, "l[0]", "y")
                .put(target, "l[1]", "z")
                .commit()
                .join();
        assertRefused(bob, "has changed since");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "secret/app=sealed",
                "unlisted/app=WRITE",
                "ungranted/app=cert:gateway",
                "asked/prod=other proposals"
            })
    void shouldWriteOnlyWhereTheNodeLendsItsCertificate(String sample) {
        target = sample.split("=", -1)[0];
        propose(dev, A_IS_2, "{}");

        assertRefused(bob, sample.split("=", -1)[1]);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "not json",
                "{'format':2,'namespaces':{'NS':{'values':{'a':'2'}}}}",
                "{'format':1,'namespaces':{}}",
                "{'format':1,'namespaces':{'NS':{'values':{}}},'rollback':{'to':1}}",
                "{'format':3,'namespaces':{'NS':{'values':{'a':'2'}}},'rollback':{'to':1}}",
                "{'format':3,'namespaces':{'NS':{'values':{}}},'rollback':{'to':1,'withRules':true}}",
                "{'format':3,'namespaces':{'NS':{'values':{}}},'rollback':{'to':1},'timing':{'mode':'temporary'}}",
                "{'format':1,'namespaces':{'NS':{'values':{'a':'2'}}},'force':['flag-type']}",
                "{'format':2,'namespaces':{'NS':{'values':{'a':'2'}}},'force':true}",
                "{'format':2,'namespaces':{'NS':{'values':{'a':'2'}}},'force':'flag-type'}",
                "{'format':2,'namespaces':{'NS':{'values':{'a':'2'}}},'force':[]}",
                "{'format':2,'namespaces':{'NS':{'values':{'a':'2'}}},'force':['true']}",
                "{'format':2,'namespaces':{'NS':{'values':{'a':'2'}}},'force':['flag-type','no-such-code']}",
                "{'format':1,'namespaces':{'prod/other':{'values':{'a':'2'}}}}",
                "{'format':1,'namespaces':{'.confab/schema/NS':{'values':{'a':'2'}}}}",
                "{'format':1,'namespaces':{'NS':{'values':{'a':2}}}}",
                "{'format':1,'namespaces':{'NS':{'values':{'a':'<hidden>'}}}}",
                "{'format':1,'namespaces':{'NS':{'values':{'" + KEY + "':'2'}}}}",
                "{'format':1,'namespaces':{'NS':{'values':{'a':'2'},'order':[1]}}}",
                "{'format':1,'namespaces':{'NS':{'values':{'a':'2'}}},'timing':{'mode':'later'}}",
                "{'format':1,'namespaces':{'NS':{'values':{'a':null}}},'timing':{'mode':'temporary'}}"
            })
    void shouldRefuseAMalformedProposal(String text) {
        store(dev, "&expiresAfter=1h", text.replace("NS", target));

        assertRefused(bob, "a proposal must");
    }

    @Test
    void shouldKeepAProposalThatTheChecksOfWritesRefuse() {
        served.admin
                .send("PUT schemas/" + target + " {'rules':{'a':'max-length=1'}}")
                .is("200");
        propose(dev, "{'values':{'a':'22'}}", "{}");
        approve(bob, "").is("422 invalid-value");

        voter.transaction()
                .put(target, "l[0]", "x")
                .put(target, "l[1]", "y")
                .commit()
                .join();
        propose(dev, "{'values':{'l[0]':null}}", "{}");
        approve(bob, "").is("422 breaking-write");
        approve(bob, "&force=true").is("400 bad-request");
        assertThat(value("l%5B0%5D")).isEqualTo("x");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{'mode':'temporary'}", "{'mode':'scheduled','at':'TOMORROW'}", ROLLOUT})
    void shouldOverruleTheCodesThatTheProposerAskedFor(String timing) {
        voter.map(target).put("flags.login", "true").join();
        String tomorrow = Instant.now().plus(Duration.ofDays(1)).toString();
        proposeForced("{'values':{'flags.login':'flase'}}", timing.replace("TOMORROW", tomorrow), "flag-type");
        assertThat(codesOfDryRun()).containsExactly("flag-type");

        approve(bob, "").is("200");

        String path =
                timing.equals(ROLLOUT) ? "rollouts" : timing.contains("scheduled") ? "pending" : "history/" + target;
        assertThat(ann.send("GET " + path).text()).contains("(revision " + revision + ") of user:dev. why (forced)");
    }

    @Test
    void shouldRefuseWhatTheCodesOfAProposalDoNotCover() {
        voter.map(target).put("flags.login", "true").join();
        proposeForced("{'values':{'flags.login':'flase','b':'{cipher}x'}}", "{}", "flag-type");

        assertRefused(bob, "[sealed-text]");
        approve(bob, "&force=sealed-text").is("400 bad-request");
    }

    @Test
    void shouldShowWhatIsOverruledOnlyAtTheTimeOfASchedule() {
        served.admin
                .send("POST transactions {'changes':[{'namespace':'" + target
                        + "','key':'flags.login','value':'true'}]," + "'effectiveAt':'"
                        + Instant.now().plus(Duration.ofHours(1)) + "'}")
                .is("200");
        proposeForced("{'values':{'flags.login':'flase'}}", "{}", "flag-type");
        assertThat(codesOfDryRun()).doesNotContain("flag-type");

        proposeForced("{'values':{'flags.login':'flase'}}", tomorrow(), "flag-type");

        assertThat(codesOfDryRun()).contains("flag-type");
    }

    @Test
    void shouldLeaveRoomInALongReasonToSayThatItWasForced() {
        store(dev, "x".repeat(1000) + "&expiresAfter=1h", forcedText(A_IS_2, "{}", "flag-type"));

        approve(bob, "").is("200");

        assertThat(lastCommit(target).text("reason")).endsWith("x (forced)");
    }

    @Test
    void shouldKeepAValueTemporaryAndLetNoApproverMakeItPermanent() {
        propose(dev, A_IS_2, "{'mode':'temporary','duration':'1h'}");
        approve(bob, "").is("200");

        assertThat(pending()).singleElement().isInstanceOf(Pending.Expiry.class);
        bob.send("DELETE pending/" + target + ":a").is("403 denied");
    }

    @Test
    void shouldScheduleAfterTheOrderAndLetOneApproverCancel() {
        propose(dev, A_IS_2, "{'mode':'scheduled','at':'2020-01-01T00:00:00Z'}");
        assertRefused(bob, "time has passed");
        propose(dev, "{'values':{'z':'2'},'order':['z','a']}", tomorrow());
        approve(bob, "").is("200");
        String cancel = "DELETE pending/" + pending().get(0).id();
        assertThat(read(dev).text("state")).isEqualTo("approved");

        dev.send(cancel).is("403 denied");
        ann.send(cancel).is("200");

        assertThat(read(dev).text("state")).isEqualTo("cancelled");
        assertThat(pending()).isEmpty();
        voter.map(target).put("z", "3").join();
        served.node.sync().join();
        assertThat(ann.send("GET namespaces/" + target).text()).containsSubsequence("\"z\"", "\"a\"");
    }

    @Test
    void shouldRefuseToMoveKeysForATime() {
        voter.map(target).put("b", "1").join();
        propose(dev, "{'values':{'a':'2'},'order':['b','a']}", "{'mode':'temporary'}");

        assertRefused(bob, "moves keys");
    }

    @Test
    void shouldRefuseOneThatAWriterHasScheduledAlready() {
        propose(dev, A_IS_2, tomorrow());
        served.admin
                .send("POST transactions?because=%5Bconsole+x%5D+Proposal+" + id + "+(revision+" + revision
                        + ") {'changes':[{'namespace':'" + target + "','key':'a','value':'2'}],'effectiveAt':'"
                        + Instant.now().plus(Duration.ofDays(1)) + "'}")
                .is("200");

        assertRefused(bob, "approved already");
    }

    @Test
    void shouldStartARolloutThatOneApproverCanStopButNotPromote() {
        propose(dev, A_IS_2, ROLLOUT);
        String actions = "POST rollouts/" + approve(bob, "").json().text("id") + "/actions/";

        dev.send(actions + "abort").is("403 denied");
        Stream.of("promote", "advance")
                .forEach(action -> ann.send(actions + action).is("403 denied"));
        Stream.of("pause", "resume", "abort")
                .forEach(action -> ann.send(actions + action).is("200"));

        assertThat(value("a")).isEqualTo("1");
    }

    @Test
    void shouldLendItsCertificateInAnEmergencyOnlyBelowItsPrefixes() {
        target = "unlisted/lent" + count;
        voter.access().grant("cert:gateway", target, Right.WRITE).join();
        String abort = "POST rollouts/" + startRollout() + "/actions/abort";
        served.node.sync().join();

        ann.send(abort).is("403 denied");

        served.admin.send(abort).is("200");
    }

    @Test
    void shouldLetAnApproverWhoMayWriteActWithTheirOwnRights() {
        String rollout = startRollout();
        served.node.sync().join();

        user("wes", "all", "leads")
                .send("POST rollouts/" + rollout + "/actions/abort")
                .is("200");

        assertThat(served.admin
                        .send("GET history?last=1")
                        .json()
                        .objects("commits")
                        .get(0)
                        .text("author"))
                .isEqualTo("user:wes");
    }

    @Test
    void shouldGiveAnApproverNoRightButToWriteTheTargets() {
        served.node.sync().join();
        Node node = NodeAccess.CONFAB.get().node(served.node);
        State state = node.replica().state();
        var holder = new TokenVerifier.Holder(Caller.ofToken("user:ann", List.of("group:all")), () -> true);
        var caller = new ApproverCaller(new JwtCaller(served.node, "", holder), node, Set.of(target));

        assertThat(caller.principals()).containsExactly("user:ann", "group:all");
        assertThat(caller.denial(state, Right.WRITE, target)).isEmpty();
        assertThat(caller.denial(state, Right.READ, "hidden")).isPresent();
        assertThat(caller.denial(state, Right.SCHEMA, target)).isPresent();
        assertThat(caller.denial(state, Right.WRITE, "prod/other")).isPresent();
        assertThat(caller.isKnownToVoters())
                .as("they would allow all that the node may")
                .isFalse();
    }

    @Test
    void shouldRefuseOptionsThatCannotWork() {
        HttpApi api = HttpApi.on("127.0.0.1:1").console();

        assertThatThrownBy(() -> api.approvals("prod")).hasMessageContaining("need proposals");
        assertThatThrownBy(() -> api.proposals("asked").approvals("asked/a")).hasMessageContaining("outside the root");
    }

    private static String tomorrow() {
        return "{'mode':'scheduled','at':'" + Instant.now().plus(Duration.ofDays(1)) + "'}";
    }

    private static ApiClient user(String name, String... groups) {
        return new ApiClient(served.port, served.issuer.token(name, groups));
    }

    private void useNewId() {
        id = "%016x".formatted(++count);
    }

    private String key() {
        return "proposal-" + id + "-secret";
    }

    private TestJson read(ApiClient reader) {
        return reader.send("GET proposals/" + target + "?id=" + id).is("200").json();
    }

    private void proposeRollback(String rollback) {
        store(
                dev,
                "&expiresAfter=1h",
                "{'format':3,'namespaces':{'" + target + "':{'values':{}}},'rollback':" + rollback + "}");
    }

    private String emergencySteps() {
        return ann.send("POST emergency-steps {'namespaces':['" + target + "']}")
                .is("200")
                .text();
    }

    private String home() {
        return "asked/" + target;
    }

    private String text(String part, String timing) {
        return "{'format':1,'namespaces':{'" + target + "':" + part + "},'timing':" + timing + "}";
    }

    private void propose(ApiClient proposer, String part, String timing) {
        store(proposer, "&expiresAfter=1h", text(part, timing));
    }

    private String forcedText(String part, String timing, String code) {
        return text(part, timing).replace("'format':1", "'format':2,'force':['" + code + "']");
    }

    private void proposeForced(String part, String timing, String code) {
        store(dev, "&expiresAfter=1h", forcedText(part, timing, code));
    }

    private List<String> codesOfDryRun() {
        Answer tried = approve(bob, "&dryRun=true").is("200");
        assertThat(tried.text()).contains("\"accepted\":true");
        return tried.json().objects("findings").stream()
                .map(one -> one.text("code"))
                .toList();
    }

    private void store(ApiClient proposer, String parameters, String text) {
        useNewId();
        revision = proposer.send(
                        "PUT keys/" + home() + "/" + key() + "?because=%5Bconsole+1%5D+why" + parameters + " " + text)
                .json()
                .number("revision");
    }

    private String approval(String parameters) {
        return "POST approvals/" + target + "?id=" + id + "&revision=" + revision + parameters;
    }

    private Answer approve(ApiClient approver, String parameters) {
        return approver.send(approval(parameters));
    }

    /** Approves with the node's own rights, and runs that step before each commit and dry run of the approval. */
    private Response approveWith(Runnable step) {
        Request request = Request.of("POST", URI.create(approval("").replace("POST ", "/v1/")), Map.of(), new byte[0]);
        Node node = NodeAccess.CONFAB.get().node(served.node);
        Operations operations =
                new Operations(served.node, node, 1, AnswerBudget.ofHeap(), new Approvals("asked", List.of()));
        try {
            return operations
                    .answer(request, CompletableFuture.completedFuture(new SteppingCaller(step)))
                    .exceptionally(failure -> Operations.failed(request, failure))
                    .join();
        } finally {
            operations.close();
        }
    }

    private record SteppingCaller(Runnable step) implements ApiCaller {
        @Override
        public List<String> principals() {
            return List.of("cert:gateway");
        }

        @Override
        public Optional<Problem> denial(State state, Right right, String namespace) {
            return Optional.empty();
        }

        @Override
        public Author author(Optional<String> name) {
            step.run();
            return served.node.as("ann");
        }
    }

    private CompletableFuture<Answer> approveUntilClaimed() {
        CompletableFuture<Answer> approval = bob.start(approval(""));
        while (!approval.isDone()
                && voter.map(home()).get("proposal-" + id + "-claim").isEmpty()) {
            Thread.onSpinWait();
        }
        return approval;
    }

    private String startRollout() {
        return voter.rollout()
                .put(target, "a", "7")
                .to(Audience.requests())
                .steps(Step.percent(10))
                .paused()
                .start()
                .join();
    }

    /** Neither the proposal nor anything else is changed. */
    private void assertRefused(ApiClient approver, String why) {
        served.node.sync().join();
        long before = ann.send("GET head").json().number("revision");
        Answer answer = approve(approver, "");
        assertThat(answer.text()).contains(why);
        assertThat(answer.status()).startsWith("4");
        assertThat(ann.send("GET head?sync=true").json().number("revision")).isEqualTo(before);
    }

    private String value(String key) {
        return ann.send("GET keys/" + target + "/" + key).json().text("value");
    }

    private TestJson lastCommit(String namespace) {
        return ann.send("GET history/" + namespace + "?last=1")
                .json()
                .objects("commits")
                .get(0);
    }

    private List<Pending> pending() {
        voter.sync().join();
        return voter.pending().stream()
                .filter(one -> one.namespaces().contains(target))
                .toList();
    }
}
