package dev.confab.internal.rollout;

import java.time.Duration;
import java.util.Optional;

/**
 * Compares the requests of one trial with those before it. What is proved is a {@link #fault}, which aborts. If most requests are bad without
 * that proof, or clearly more are slow, its {@link #coverage} is a doubt, for which the step waits. Confined to the node loop.
 */
final class RequestJudge {

    /** Fewer requests prove nothing. */
    static final int REQUESTS_MIN = 10;

    /** For how long requests must be slow. */
    static final int SLOW_SECONDS_MIN = 10;

    /** A small pool that hangs lets only a few requests begin. */
    static final int DOUBTED_MIN = 3;

    private static final double MOST = 0.5;
    private static final double ALMOST_ALL = 0.9;

    /** An earlier share of 4xx up to this is clearly less than almost all. */
    private static final double REFUSED_BEFORE_MAX = 0.75;

    private final RequestLog log;
    private final double riseMax;
    private final EarlierRequests earlier;
    private final long beganNanos;
    private StepCounts step;

    /** The requests since the trial began, or in a rollout for requests since its step did. */
    private final class StepCounts {
        final double exposedShare;
        final RequestTally tally;
        final Streak slow = new Streak(RequestCount::slowShare, MOST);
        final Streak slower;
        final Streak bad = new Streak(RequestCount::badOrOverdueShare, MOST);
        final Streak refused = new Streak(RequestCount::refusedShare, ALMOST_ALL);
        RequestTally.Reading last = RequestTally.Reading.NONE;

        StepCounts(double exposedShare, long sinceNanos) {
            this.exposedShare = exposedShare;
            this.slower =
                    new Streak(RequestCount::slowShare, earlier.slow.whole().value() + riseMax * exposedShare);
            this.tally = new RequestTally(sinceNanos, earlier.limits(log.nowNanos()), earlier.acceptsStreams());
            log.attach(tally);
        }
    }

    /** Counts the requests that begin from that time on, until {@link #end}. */
    RequestJudge(RequestLog log, double riseMax, EarlierRequests earlier, long sinceNanos) {
        this.log = log;
        this.riseMax = riseMax;
        this.earlier = earlier;
        this.beganNanos = sinceNanos;
        this.step = new StepCounts(1, sinceNanos);
    }

    /** Restarts the count, for a step of a rollout for requests. Only that share of the requests gets the candidates, so the bounds shrink with it. */
    void expose(double share) {
        log.detach(step.tally);
        step = new StepCounts(share, log.nowNanos());
    }

    /** Counts again. Call it each second. */
    void onTick() {
        long nowNanos = log.nowNanos();
        log.poll(nowNanos);
        step.last = step.tally.read(log.open(), earlier.limits(nowNanos), nowNanos);
        step.slow.step(since(), step.last.hanging());
        step.slower.step(since(), step.last.hanging());
        step.bad.step(since(), 0);
        step.refused.step(since(), 0);
    }

    /** Names the figures if errors or slow requests have risen. */
    Optional<String> fault() {
        if (earlier.errors.isClearlyExceeded(since().errorShare(), rise())) {
            return Optional.of("server errors rose from " + earlier.errors.whole() + " to " + since().errorShare());
        }
        return isLastingRise(step.slow, earlier.slow) ? Optional.of(describe(step.slow)) : Optional.empty();
    }

    private boolean isLastingRise(Streak slow, EarlierShares before) {
        return slow.seconds() >= SLOW_SECONDS_MIN
                && earlier.areEnough()
                && before.isClearlyExceeded(slow.share(), rise());
    }

    private String describe(Streak slow) {
        return "requests without an answer within " + limit() + " rose from " + earlier.slow.whole() + " to "
                + slow.share();
    }

    RequestCoverage coverage() {
        if (isMostlyBad()) {
            return RequestCoverage.MOSTLY_BAD;
        } else if (isMostlyRefused()) {
            return RequestCoverage.MOSTLY_REFUSED;
        } else if (isLastingRise(step.slower, earlier.slow.withoutOutages()) && !step.slower.isBurst()) {
            return RequestCoverage.SLOWER;
        } else if (!wouldNoticeFailuresOf(step.exposedShare)) {
            return expectedCoverage(earlier);
        } else if (earlier.errors.isExceeded(since().errorShare(), rise())) {
            return RequestCoverage.TOO_FEW;
        } else if (earlier.slow.isExceeded(since().slowShare(), rise())) {
            return RequestCoverage.SLOW;
        }
        double visibleShare = 1 - new Share(step.last.hidingFailures(), since().decided()).value();
        return wouldNoticeFailuresOf(step.exposedShare * visibleShare)
                ? RequestCoverage.COMPARED
                : RequestCoverage.FAILURES_HIDDEN;
    }

    /** Whether it would be a fault if that share of the requests had failed, and the others as often as before. */
    private boolean wouldNoticeFailuresOf(double share) {
        long decided = since().decided();
        double failing = share + (1 - share) * earlier.errors.whole().value();
        return earlier.errors.isClearlyExceeded(new Share(Math.round(decided * failing), decided), rise());
    }

    /** The coverage of a trial that has too few requests. */
    static RequestCoverage expectedCoverage(EarlierRequests earlier) {
        if (!earlier.areEnough()) {
            return RequestCoverage.TOO_FEW_BEFORE;
        }
        return earlier.errors.highest() > MOST ? RequestCoverage.FAILED_BEFORE : RequestCoverage.TOO_FEW;
    }

    /** Says what it has counted. */
    String figures() {
        if (coverage() == RequestCoverage.SLOWER) {
            return describe(step.slower);
        }
        RequestCount since = since();
        return "of " + since.requests() + " requests, " + since.errors() + " failed, " + since.slow()
                + " had no answer within " + limit() + ", " + since.overdue() + " more took unusually long, "
                + since.undecided() + " are still open, and "
                + since.refused() + " got a 4xx";
    }

    private boolean isMostlyBad() {
        RequestCount since = since();
        if (earlier.areEnough()
                && earlier.slow.whole().value() > MOST) { // its callers usually give up, as in a search box
            return isMost(since.errorShare());
        }
        return isMost(since.badOrOverdueShare())
                || step.bad.standsOut()
                || (step.slow.seconds() >= SLOW_SECONDS_MIN && isMost(step.slow.share()))
                || earlier.bad.isClearlyExceeded(since.badShare(), MOST * step.exposedShare)
                || isMostlyUnanswered(since);
    }

    /** Without earlier requests, a short step could end before any has waited long enough to be slow. */
    private boolean isMostlyUnanswered(RequestCount since) {
        return !earlier.areEnough() && isMost(new Share(since.undecided(), since.requests()));
    }

    private static boolean isMost(Share share) {
        return share.value() > MOST && share.hits() >= DOUBTED_MIN;
    }

    private boolean isMostlyRefused() {
        Share refused = since().refusedShare();
        return (!earlier.areEnough() || earlier.refused.highest() <= REFUSED_BEFORE_MAX)
                && ((refused.value() > ALMOST_ALL && refused.hits() >= REQUESTS_MIN) || step.refused.standsOut());
    }

    /** The requests of these candidates must not excuse those of the next attempt, so the log forgets them. It keeps an earlier outage. */
    void end() {
        onTick();
        log.detach(step.tally);
        boolean wasSlowAlready = coverage() == RequestCoverage.SLOWER && !isLastingRise(step.slower, earlier.slow);
        boolean hasDoubt = coverage().isDoubt() && !wasSlowAlready && earlier.bad.highest() <= MOST;
        if (hasDoubt || earlier.bad.isExceeded(since().badShare(), rise())) {
            log.discardSince(beganNanos);
        }
    }

    private RequestCount since() {
        return step.last.count();
    }

    private double rise() {
        return riseMax * step.exposedShare;
    }

    private String limit() {
        return Wording.duration(Duration.ofMillis(
                Duration.ofNanos(step.tally.limits().slowNanos()).toMillis() / 100 * 100));
    }
}
