package dev.confab.examples.chat;

import dev.confab.examples.chat.HistoryClient.Entry;
import dev.confab.model.Token;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Posts changes, proposals and aborted rollouts to a chat, in order and at least once. Confined to one thread. */
public final class ChatRelay {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    /** How far the clock of a restored cluster may be behind that of the old one. */
    private static final Duration CLOCK_SKEW_MAX = Duration.ofMinutes(1);

    private final HistoryClient history;
    private final Webhook chat;
    private final Path cursorFile;

    ChatRelay(HistoryClient history, Webhook chat, Path cursorFile) {
        this.history = history;
        this.chat = chat;
        this.cursorFile = cursorFile;
    }

    /** Runs until it is stopped. The token and the webhook's address come from files, because {@code ps} shows arguments. */
    public static void main(String[] args) throws InterruptedException {
        if (args.length < 4 || args.length > 5) {
            System.err.println("usage: ChatRelay NODE_URL TOKEN_FILE WEBHOOK_FILE CURSOR_FILE [PROPOSALS_ROOT]");
            System.exit(2);
        }
        HistoryClient history =
                new HistoryClient(URI.create(args[0]), Path.of(args[1]), args.length == 5 ? args[4] : "");
        ChatRelay relay =
                new ChatRelay(history, new Webhook(Path.of(args[2]), TimeUnit.SECONDS::sleep), Path.of(args[3]));
        System.out.println("posting new commits until you stop this program");
        while (true) {
            try {
                relay.catchUp();
            } catch (IOException e) {
                System.err.println("retrying in " + POLL_INTERVAL.toSeconds() + " s: " + e);
            }
            Thread.sleep(POLL_INTERVAL.toMillis());
        }
    }

    /** Posts what came after the cursor. Without a cursor, it begins at the newest commit. */
    void catchUp() throws IOException, InterruptedException {
        chat.checkAddress(); // now, rather than at the first change
        Token head = history.head();
        if (Files.notExists(cursorFile)) {
            history.readBack(head, commit -> false).start().save(cursorFile);
        }
        Cursor saved = Cursor.load(cursorFile);
        long posted = (saved.isInEpochOf(head) ? saved : rewind(saved, head)).revision();
        if (head.revision() > posted) {
            post(history.readBack(head, commit -> commit.revision() > posted).entries(), posted);
        }
    }

    /** Revisions repeat in a new epoch, so a commit below the cursor is new too if its time says so. */
    private Cursor rewind(Cursor old, Token head) throws IOException, InterruptedException {
        Instant since = old.time().minus(CLOCK_SKEW_MAX);
        Cursor start = history.readBack(
                        head,
                        commit -> commit.revision() > old.revision()
                                || commit.time().isAfter(since))
                .start();
        chat.post(
                "The cluster was restored, recovered or replaced. Changes above may be lost, and some may be repeated below.");
        start.save(cursorFile);
        return start;
    }

    /** Packs the lines into few messages, and moves the cursor after each one that the chat has accepted. */
    private void post(List<Entry> entries, long posted) throws IOException, InterruptedException {
        StringBuilder message = new StringBuilder();
        Cursor last = null;
        for (Entry entry : entries) {
            String lines =
                    gap(last == null ? posted : last.revision(), entry.cursor().revision())
                            + entry.text().map(Webhook::line).orElse("");
            if (last != null && message.length() + lines.length() > Webhook.MESSAGE_CHARS_MAX) {
                flush(message, last);
            }
            message.append(lines);
            last = entry.cursor();
        }
        if (last != null) {
            flush(message, last);
        }
    }

    private void flush(StringBuilder message, Cursor cursor) throws IOException, InterruptedException {
        if (!message.isEmpty()) {
            chat.post(message.toString());
        }
        cursor.save(cursorFile);
        message.setLength(0);
    }

    private static String gap(long previous, long next) {
        return next <= previous + 1
                ? ""
                : "Revisions " + (previous + 1) + " to " + (next - 1) + " are missing from the node's history.\n";
    }
}
