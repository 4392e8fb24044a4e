package dev.confab.cli.notify;

import dev.confab.cli.notify.Webhook.Result;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;

/** Repeats a post until the receiver has taken it. Confined to one thread. */
final class Delivery {

    /** After so many refusals of an event's content, a notice is offered in its place. */
    static final int REFUSALS_MAX = 3;

    private static final Set<Integer> CONTENT_REFUSED = Set.of(400, 413, 422);

    private final Webhook webhook;
    private final Format format;
    private final Consumer<String> warnings;
    private final Sleeper sleeper;
    private Duration spacing = Duration.ZERO;

    Delivery(Webhook webhook, Format format, Consumer<String> warnings, Sleeper sleeper) {
        this.webhook = webhook;
        this.format = format;
        this.warnings = warnings;
        this.sleeper = sleeper;
    }

    /**
     * Returns once the receiver has the event, or the notice that it has refused it. So one bad event stops no others, and a receiver
     * that refuses everything loses none.
     */
    void deliver(Event event) throws InterruptedException {
        int refusals = 0;
        for (int attempt = 1; ; attempt++) {
            Result result = post(event);
            if (isAccepted(result)) {
                return;
            }
            if (isRefusal(result) && ++refusals >= REFUSALS_MAX && isAccepted(post(event.refused()))) {
                warnings.accept("skipped " + name(event) + ", and posted a notice in its place: " + why(result));
                return;
            }
            Duration pause = longer(Sleeper.backOff(attempt), spacing);
            warnings.accept(
                    "cannot post " + name(event) + ": " + why(result) + "; retrying in " + pause.toSeconds() + " s");
            spacing = pause;
        }
    }

    /** Pauses before a post rather than after it, so that the position is saved at once. */
    private Result post(Event event) throws InterruptedException {
        sleeper.sleep(spacing);
        Result result = webhook.post(event, format);
        spacing = longer(
                format.spacing(), result instanceof Result.Answered answer ? answer.retryAfter() : Duration.ZERO);
        return result;
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    private static boolean isAccepted(Result result) {
        return result instanceof Result.Answered answer
                && answer.status() / 100 == 2
                && answer.error().isEmpty();
    }

    private static boolean isRefusal(Result result) {
        return result instanceof Result.Answered answer
                && !isAccepted(answer)
                && (answer.status() / 100 == 2 || CONTENT_REFUSED.contains(answer.status()));
    }

    private static String name(Event event) {
        return "the event " + event.id() + " of revision " + event.position().revision();
    }

    private String why(Result result) {
        if (result instanceof Result.Answered answer) {
            return "the webhook answered " + answer.status()
                    + (answer.error().isEmpty() ? "" : " with " + answer.error()) + advice(answer);
        }
        return ((Result.Failed) result).why();
    }

    private String advice(Result.Answered answer) {
        int status = answer.status();
        if (status / 100 == 3) {
            return "; redirects are not followed, so put the final URL into the file";
        } else if (isRefusal(answer)) {
            return format == Format.JSON
                    ? "; a chat needs --format chat, or a relay"
                    : "; a chat that does not take Slack's format needs a relay";
        }
        return status / 100 == 4 && status != 429 && answer.error().isEmpty()
                ? "; check the URL in the file, which is read for each post"
                : "";
    }
}
