package dev.confab.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.client.HistorySwitch.Own;
import dev.confab.internal.client.RequestFailure.Kind;
import dev.confab.internal.state.State;
import dev.confab.testing.CommitHistory;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HistorySwitchTest {

    private static final URI HOME = URI.create("http://home");
    private static final URI COPY = URI.create("http://copy");
    private static final Duration LIVE_WITHIN = Duration.ofSeconds(20);

    private final State own = inEpoch(7);
    private final State other = inEpoch(9);
    private final HistorySwitch histories =
            new HistorySwitch(PeerId.of("c"), List.of(HOME, COPY), LIVE_WITHIN, LeftHistories.NONE);

    @ParameterizedTest
    @CsvSource({
        "UNAVAILABLE, 0, true",
        "REFUSED, 0, true",
        "OTHER_HISTORY, 0, true",
        "STALE, 19, false",
        "STALE, 20, true",
        "BUSY, 99, false",
        "DENIED, 99, false"
    })
    void shouldEnterOnlyIfTheOtherUrlIsGone(Kind kind, int forSeconds, boolean isGone) {
        histories.onFailed(HOME, kind, Own.SILENT, 0);
        histories.onFailed(
                HOME, kind, Own.SILENT, Duration.ofSeconds(forSeconds).toNanos());

        assertThat(enters(own, other, Own.SILENT)).isEqualTo(isGone);
    }

    @Test
    void shouldAskEachUrlAgainAfterItsViewHasStoppedBeingLive() {
        histories.onFailed(HOME, Kind.UNAVAILABLE, Own.LIVE, 0);

        assertThat(enters(own, other, Own.SILENT)).isFalse();
    }

    @Test
    void shouldCountTheTimeOfAStaleNodeAnewAfterAFetch() {
        histories.onFailed(HOME, Kind.STALE, Own.SILENT, 0);
        histories.onFetched();
        histories.onFailed(HOME, Kind.STALE, Own.SILENT, LIVE_WITHIN.toNanos());

        assertThat(enters(own, other, Own.SILENT)).isFalse();
    }

    @Test
    void shouldSayThatADeniedTokenKeepsItBack() {
        histories.onFailed(HOME, Kind.DENIED, Own.SILENT, 0);

        assertThatThrownBy(() -> histories.enter(COPY, own, other, Own.SILENT)).hasMessageContaining("mend the token");
    }

    @Test
    void shouldNameTheUrlToAskAsSoonAsTheLastOtherOneIsGone() {
        histories.onFailed(COPY, Kind.OTHER_HISTORY, Own.SILENT, 0);
        assertThat(histories.openOffer()).isEmpty();

        histories.onFailed(HOME, Kind.UNAVAILABLE, Own.SILENT, 0);

        assertThat(histories.openOffer()).contains(COPY);
    }

    @Test
    void shouldReturnToTheFirstOfSeveralHistoriesAndThenStay() {
        State third = inEpoch(3);
        assertThat(enters(own, other, Own.UNCHOSEN)).isTrue();
        assertThat(enters(other, third, Own.UNCHOSEN)).isTrue();

        assertThat(enters(third, own, Own.LIVE)).isTrue();

        assertThat(enters(own, other, Own.LIVE)).isFalse();
        assertThat(enters(own, third, Own.LIVE)).isFalse();
    }

    @Test
    void shouldNotReturnToANodeThatLacksWhatItHad() {
        enters(own, other, Own.UNCHOSEN);

        assertThat(enters(other, CommitHistory.founded(new Epoch(7, 7)).state(), Own.LIVE))
                .isFalse();
    }

    @Test
    void shouldRememberOnlyTheLatestHistories() {
        for (int i = 1; i <= LeftHistories.KEPT_MAX + 1; i++) {
            enters(inEpoch(i), inEpoch(i + 1), Own.UNCHOSEN);
        }

        LeftHistories stored = LeftHistories.parse(histories.left().text());

        assertThat(stored.isReturn(inEpoch(99), inEpoch(1))).isFalse();
        assertThat(stored.isReturn(inEpoch(99), inEpoch(2))).isTrue();
    }

    private boolean enters(State present, State next, Own known) {
        try {
            histories.enter(COPY, present, next, known);
            return true;
        } catch (RequestFailure e) {
            return false;
        }
    }

    private static State inEpoch(long counter) {
        return CommitHistory.founded(new Epoch(counter, counter)).grow(1).state();
    }
}
