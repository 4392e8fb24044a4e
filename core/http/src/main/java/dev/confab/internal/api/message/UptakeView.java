package dev.confab.internal.api.message;

import dev.confab.rollout.PendingRestarts;
import java.util.List;
import java.util.Locale;

/** What the running applications have made of some values, ready to be shown. Immutable. */
public record UptakeView(List<Note> notes, List<Row> rows) {

    /** How much attention something needs. */
    public enum Tone {
        GOOD,
        INFO,
        WARN,
        BAD;

        public Note note(String text) {
            return new Note(label(), text);
        }

        private String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** What became of a value in one application. */
    public enum Verdict {
        REJECTED(Tone.BAD, "rejects it"),
        NEEDS_RESTART(Tone.WARN, "needs a restart"),
        MAY_NEED_RESTART(Tone.WARN, "may need a restart"),
        NOT_RELOADED(Tone.WARN, "was not reloaded"),
        NO_EFFECT(Tone.WARN, "does not take it"),
        HIDDEN(Tone.WARN, "hides it"),
        OVER_SEALED(Tone.WARN, "reads plaintext"),
        PENDING(Tone.INFO, "not yet"),
        SILENT(Tone.WARN, "does not answer"),
        APPLIED_BUT_HIDDEN(Tone.WARN, "applied, but hidden"),
        APPLIED(Tone.GOOD, "applied");

        private final Tone tone;
        private final String words;

        Verdict(Tone tone, String words) {
            this.tone = tone;
            this.words = words;
        }

        public static Verdict of(PendingRestarts.Key key) {
            if (!key.mayHelp()) {
                return NO_EFFECT;
            } else if (key.isProgramDown()) {
                return NOT_RELOADED;
            }
            return key.isCertain() ? NEEDS_RESTART : MAY_NEED_RESTART;
        }

        public Row row(String application, String detail) {
            return row(application, "", detail);
        }

        public Row row(String application, String key, String detail) {
            return new Row(application, key, tone.label(), words, detail);
        }
    }

    public record Note(String tone, String text) {}

    /** The key is empty if the row is about a whole revision. The detail may quote a value, and is masked by its name. */
    public record Row(String application, String key, String tone, String state, String detail) {}
}
