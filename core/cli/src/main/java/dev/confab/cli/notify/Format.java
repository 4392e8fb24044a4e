package dev.confab.cli.notify;

import dev.confab.internal.json.Json;
import java.time.Duration;
import java.util.regex.Pattern;

/** The body of a post. */
enum Format {

    /** It has no member {@code text}, so a chat refuses it rather than showing what is not escaped. */
    JSON {
        @Override
        String body(Event event) {
            Position position = event.position();
            return Json.write(Json.object("id", event.id(), "type", event.type().label())
                    .with("cluster", position.cluster())
                    .with("prefix", position.prefix())
                    .with("revision", position.revision())
                    .with("summary", event.summary())
                    .withAll(event.details()));
        }
    },

    /** An incoming webhook of Slack. */
    CHAT {
        @Override
        String body(Event event) {
            return Json.write(Json.object("text", line(event.summary()), "parse", "none")
                    .with("mrkdwn", false)
                    .with("link_names", false)
                    .with("unfurl_links", false)
                    .with("unfurl_media", false));
        }
    };

    /** Slack recommends 4,000 characters at most, and escaping makes a line up to five times as long. */
    private static final int LINE_CODE_POINTS_MAX = 750;

    /** Inside a mention, a URL or a Markdown link, which chats other than Slack make in spite of the flags. */
    private static final Pattern INSIDE_MARKUP = Pattern.compile("(?i)(?<=@|https?:|ftp:|mailto:|tel:)|(?<=:)(?=/)"
            + "|(?<=www\\d{0,3})(?=\\.)|(?<=\\.)(?=\\p{L}{2,4}/)|(?<=])(?=\\()");

    private static final String ZERO_WIDTH_SPACE = Character.toString(0x200B);

    abstract String body(Event event);

    /** The least time between two posts. Slack allows one a second. */
    Duration spacing() {
        return this == CHAT ? Duration.ofSeconds(1) : Duration.ZERO;
    }

    /** The longest wait that a receiver can ask for. Discord gives milliseconds in place of seconds, so a chat gets less. */
    Duration retryAfterMax() {
        return this == CHAT ? Duration.ofMinutes(1) : Duration.ofHours(1);
    }

    /** Makes one line of untrusted text, which cannot mention anybody or make a link. */
    private static String line(String text) {
        String cut = text.codePointCount(0, text.length()) > LINE_CODE_POINTS_MAX
                ? text.substring(0, text.offsetByCodePoints(0, LINE_CODE_POINTS_MAX)) + "..."
                : text;
        return INSIDE_MARKUP
                .matcher(cut.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", " "))
                .replaceAll(ZERO_WIDTH_SPACE)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;");
    }
}
