package dev.confab.internal.rollout;

import java.util.stream.Stream;

/** How far a holder's {@link RequestJudge} can tell a bad value. Reports carry its code. */
enum RequestCoverage {
    /** The application does not count its requests, or its report does not say. */
    NOT_COUNTED(0, "no check"),
    /** It would have noticed if all requests that get the candidates had failed. */
    COMPARED(1, ""),
    /** Also if the errors have risen, but chance may explain that. */
    TOO_FEW(2, "too few requests"),
    /** Also if the application started with the candidates. */
    TOO_FEW_BEFORE(3, "too few earlier requests to compare with"),
    FAILED_BEFORE(4, "too many earlier errors to compare with"),
    /** More requests than before are slow, but only briefly, or chance may explain it. */
    SLOW(5, "too many slow requests"),
    MOSTLY_BAD(6, "most requests fail or are slow"),
    MOSTLY_REFUSED(7, "almost all requests get a 4xx"),
    /** The application requires evidence, and has none. */
    REQUIRED(8, "it requires evidence, and has none"),
    /** The rise of slow requests is lasting and significant. */
    SLOWER(9, "clearly more requests are slow"),
    /** Without its requests of GraphQL and gRPC, it has too few. */
    FAILURES_HIDDEN(10, "GraphQL or gRPC hides failures");

    private final int code;
    private final String gap;

    RequestCoverage(int code, String gap) {
        this.code = code;
        this.gap = gap;
    }

    /** A code of a later release counts as no check. */
    static RequestCoverage of(int code) {
        return Stream.of(values()).filter(each -> each.code == code).findFirst().orElse(NOT_COUNTED);
    }

    int code() {
        return code;
    }

    /** What release 1.1.0 is told. Its leader lets {@code resume} pass only the doubts that it knows. */
    int olderCode() {
        return this == SLOWER ? MOSTLY_BAD.code : code;
    }

    /** Whether the candidates may well be bad, without a proof. The holder is then pending. */
    boolean isDoubt() {
        return this == MOSTLY_BAD || this == MOSTLY_REFUSED || this == SLOWER;
    }

    /** Why a holder that has applied the candidates is pending; empty if this is no reason. */
    String whyPending() {
        return isDoubt() || this == REQUIRED ? gap : "";
    }

    /** Why the holder cannot be called well; empty if it can. */
    String gap(boolean hasOwnCheck) {
        return (this == NOT_COUNTED || this == FAILURES_HIDDEN) && hasOwnCheck ? "" : gap;
    }
}
