package dev.confab.cli.node;

import java.util.Locale;

/** A line of the production checklist, with the step in the manual that mends it. */
public enum Check {
    VOTERS("docs/guide/deploy.md#voters"),
    PLACES("docs/guide/deploy.md#say-where-each-node-runs"),
    TLS("docs/guide/secure.md#tls-certificates"),
    AUTHORITY("docs/guide/secure.md#move-to-an-authority"),
    NAMED_VOTERS("docs/guide/secure.md#name-the-voters"),
    GRANTS("docs/guide/secure.md#enforce-grants"),
    BACKUPS("docs/guide/recover.md#automatic-backups"),
    EXACT_VALUES("docs/reference/spring.md#exact-values");

    private final String link;

    Check(String link) {
        this.link = link;
    }

    /** A page, as a path from the root of the project, and an anchor. */
    public String link() {
        return link;
    }

    /** Its name in the text and in JSON, which scripts rely on. */
    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
