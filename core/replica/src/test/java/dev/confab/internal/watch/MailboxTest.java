package dev.confab.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.testing.CommitHistory;
import dev.confab.watch.Watch;
import org.junit.jupiter.api.Test;

class MailboxTest {

    private final CommitHistory history = CommitHistory.founded().grow(3);

    /** Proves that ten thousand idle subscriptions do not keep ten thousand old versions of a namespace alive. */
    @Test
    void shouldLetGoOfOldVersionsWhileNothingMatches() {
        // given
        Mailbox mailbox = new Mailbox(WatchRequest.of(Watch.key("a")), present());

        // when
        history.put("b", "1");
        post(mailbox);

        // then
        assertThat(mailbox.heard().view().values()).isSameAs(present().values());
        assertThat(mailbox.isEmpty()).isTrue();
    }

    @Test
    void shouldHoldOnToWhatWasHeardWhileSomethingWaits() {
        // given
        Mailbox mailbox = new Mailbox(WatchRequest.of(Watch.key("a").queueMax(1)), present());
        NamespaceView before = present();

        // when
        history.put("a", "1");
        post(mailbox);
        history.put("b", "1");
        post(mailbox);

        // then
        assertThat(mailbox.heard().view().values()).isSameAs(before.values());
    }

    private void post(Mailbox mailbox) {
        long revision = history.state().revision();
        CommitChanges changes = CommitChanges.of(history.stateAt(revision - 1), history.commit(revision));
        mailbox.post(changes.commit(), changes.in(CommitHistory.SHOP), present());
    }

    private NamespaceView present() {
        return NamespaceView.of(history.state(), CommitHistory.SHOP);
    }
}
