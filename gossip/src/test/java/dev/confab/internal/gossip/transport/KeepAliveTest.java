package dev.confab.internal.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.ChannelHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both ends of one connection, in virtual time. A tick is a second. */
final class KeepAliveTest {

    private static final Frame MESSAGE = new Frame.Message("x", new byte[0]);
    private static final Frame PING = new Frame.Ping();
    private static final Frame PONG = new Frame.Pong();
    private static final Duration SILENCE_MAX = Duration.ofSeconds(4);

    private final EmbeddedChannel dialer = end(KeepAlive.OfDialer::new);
    private final EmbeddedChannel listener = end(KeepAlive.OfListener::new);
    private final List<Frame> delivered = new ArrayList<>();

    @Test
    void shouldAddNoFramesToRequestsAndReplies() {
        Frame request = new Frame.Request(1, "x", new byte[0]);
        Frame reply = new Frame.Reply(1, new byte[0]);

        for (int second = 0; second < 60; second++) {
            dialer.writeOutbound(request);
            deliver();
            listener.writeOutbound(reply);
            runConnected(1);
        }

        assertThat(delivered).containsOnly(request, reply);
    }

    @Test
    void shouldConfirmSeveralMessagesWithOnePong() {
        for (int second = 0; second < 4; second++) {
            dialer.writeOutbound(MESSAGE);
            runConnected(1);
        }

        assertThat(delivered).containsExactly(MESSAGE, MESSAGE, PONG, MESSAGE, MESSAGE, PONG);
    }

    /** A listener of 0.1.0 waits 12 s. */
    @Test
    void shouldPingAnIdleConnectionEveryEightSeconds() {
        runConnected(24);

        assertThat(delivered).containsExactly(PING, PONG, PING, PONG, PING, PONG);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 7, 9, 15})
    void shouldKeepAConnectionHoweverLateAReplyComes(int seconds) {
        dialer.writeOutbound(new Frame.Request(1, "x", new byte[0]));
        runConnected(seconds);

        listener.writeOutbound(new Frame.Reply(1, new byte[0]));
        runConnected(32 - seconds);

        assertThat(delivered).filteredOn(PING::equals).hasSize(4);
    }

    @Test
    void shouldKeepAConnectionWhileALargeFrameTricklesIn() {
        dialer.writeOutbound(MESSAGE);

        for (int second = 0; second < 60; second++) {
            listener.writeInbound("a part of it");
            run(dialer, 1);
            run(listener, 1);
            deliverToDialer(); // its pings wait behind the frame
        }

        assertThat(delivered).hasSize(30).containsOnly(PONG);
    }

    @Test
    void shouldKeepAConnectionToAPeerThatPausedForLessThanTheLimit() {
        dialer.writeOutbound(MESSAGE);
        run(dialer, 4);

        runConnected(2);

        assertThat(delivered).contains(PING).endsWith(PONG);
    }

    @Test
    void shouldGiveUpIfMessagesAreUnansweredForMoreThanFourSeconds() {
        for (int second = 0; second < 4; second++) {
            dialer.writeOutbound(MESSAGE);
            run(dialer, 1);
        }

        assertThatThrownBy(() -> run(dialer, 1))
                .isInstanceOf(IOException.class)
                .hasMessage("nothing was heard for 4000 ms");
    }

    @Test
    void shouldGiveUpAnIdleConnectionAtBothEnds() {
        run(dialer, 12);
        run(listener, 12);

        assertThatThrownBy(() -> run(dialer, 1)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> run(listener, 1)).hasMessage("nothing was heard for 12000 ms");
    }

    @Test
    void shouldNotBlameThePeerForItsOwnPause() {
        dialer.writeOutbound(MESSAGE);
        dialer.advanceTimeBy(1, TimeUnit.MINUTES);

        run(dialer, 1);

        assertThat(dialer.outboundMessages()).containsExactly(MESSAGE);
    }

    @Test
    void shouldTickAllConnectionsWithOneTimer() {
        EmbeddedChannel loop = new EmbeddedChannel();
        loop.freezeTime();
        KeepAlive.Timer timer = timerOn(loop);
        EmbeddedChannel first = new EmbeddedChannel(new KeepAlive.OfDialer(timer));
        EmbeddedChannel second = new EmbeddedChannel(new KeepAlive.OfDialer(timer));

        run(loop, 8);
        assertThat(first.outboundMessages()).containsExactly(PING);
        assertThat(second.outboundMessages()).containsExactly(PING);
    }

    private static KeepAlive.Timer timerOn(EmbeddedChannel channel) {
        KeepAlive.Timer timer = new KeepAlive.Timer(SILENCE_MAX);
        long nanos = timer.tickNanos();
        var unused = channel.eventLoop().scheduleWithFixedDelay(timer::tick, nanos, nanos, TimeUnit.NANOSECONDS);
        return timer;
    }

    private static EmbeddedChannel end(Function<KeepAlive.Timer, ChannelHandler> keepAlive) {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        channel.pipeline().addLast(keepAlive.apply(timerOn(channel)));
        return channel;
    }

    private void runConnected(int seconds) {
        for (int second = 0; second < seconds; second++) {
            deliver();
            run(dialer, 1);
            run(listener, 1);
            deliver();
        }
    }

    /** Answers pings as {@link InboundConnection} does. */
    private void deliver() {
        for (Frame frame = dialer.readOutbound(); frame != null; frame = dialer.readOutbound()) {
            delivered.add(frame);
            listener.writeInbound(frame);
            if (frame.equals(PING)) {
                listener.writeOutbound(PONG);
            }
        }
        deliverToDialer();
    }

    private void deliverToDialer() {
        for (Frame frame = listener.readOutbound(); frame != null; frame = listener.readOutbound()) {
            delivered.add(frame);
            dialer.writeInbound(frame);
        }
    }

    /** Throws if that end gives the connection up. */
    private static void run(EmbeddedChannel end, int seconds) {
        for (int second = 0; second < seconds; second++) {
            end.advanceTimeBy(1, TimeUnit.SECONDS);
            end.runScheduledPendingTasks();
            end.checkException();
        }
    }
}
