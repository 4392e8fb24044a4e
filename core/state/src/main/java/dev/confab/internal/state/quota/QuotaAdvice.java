package dev.confab.internal.state.quota;

import dev.confab.access.Grant;
import dev.confab.access.Quota.Resource;
import dev.confab.internal.text.ReleasedText;
import dev.confab.internal.text.ShellLine;
import java.util.stream.Stream;

/** Says what to do about a bound of a quota. Pure. */
public final class QuotaAdvice {

    private QuotaAdvice() {}

    /** Parses the prefix and the bound from a refusal's subject, the only place that has them. One without a bound is of a scheduled cancellation. */
    public static String ofRefusal(String subject) {
        String named = subject.substring(ReleasedText.QUOTA.text().length());
        return Stream.of(Resource.values())
                .filter(resource -> named.endsWith(" on " + resource))
                .findFirst()
                .map(resource -> of(named.substring(0, named.lastIndexOf(" on ")), resource))
                .orElse("cancel the scheduled change now instead");
    }

    static String of(String prefix, Resource resource) {
        String above = Quotas.above(prefix);
        return "removals always pass, " + (resource == Resource.DAILY_BYTES ? "a new day begins at 00:00 UTC, " : "")
                + "and whoever has ADMIN on " + (above.equals(Grant.EVERYTHING) ? "everything" : above)
                + " can raise the bound with " + ShellLine.of("confab quota set", prefix) + " " + resource + "=NUMBER";
    }
}
