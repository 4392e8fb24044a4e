package dev.confab.internal.node;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.context.NodeContext;
import dev.confab.internal.gossip.Query;
import dev.confab.internal.gossip.Replies;
import dev.confab.internal.gossip.Survey;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.replica.LayeredViews;
import dev.confab.internal.source.FilePublisher;
import dev.confab.internal.usage.ReportedLayers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;

/** Asks every application whether the nodes with other files of a source than the asker's have closed in order. Thread-safe. */
public final class SourceSurvey {

    private static final String SUBJECT = "node.source";

    /** With this before it, a source's name is reported like a layer. No namespace has a colon. */
    private static final String SOURCE = "source:";

    private static final int TEXT_BYTES_MAX = 4_096;

    private final NodeContext context;
    private final Survey survey;
    private final LayeredViews views;
    private final ReportedLayers reported;
    private final List<FilePublisher> own = new CopyOnWriteArrayList<>();

    /** Each node says what it knows about nodes that have left or died, since the asker is new and has missed some. The doubt is empty if it has none. */
    private record Answer(String doubt, boolean sawPublisherClose, List<String> dead) {}

    SourceSurvey(NodeContext context, Survey survey, LayeredViews views, ReportedLayers reported) {
        this.views = views;
        this.reported = reported;
        this.context = context;
        this.survey = survey;
        survey.answer(SUBJECT, in -> CompletableFuture.completedFuture(answer(text(in), text(in), text(in))));
    }

    public void add(FilePublisher source) {
        own.removeIf(FilePublisher::isClosed);
        own.add(source);
        views.noteOpened(List.of(SOURCE + source.status().source()));
    }

    /** Returns a future of why it is not certain that they have; empty if it is. */
    public CompletableFuture<Optional<String>> ask(String source, String content, String publisher) {
        Query query = new Query(
                SUBJECT, out -> out.writeString(source).writeString(content).writeString(publisher));
        Executor loop = context.threads().loop();
        return CompletableFuture.completedFuture(context.gossip().applications())
                .thenComposeAsync(nodes -> survey.ask(nodes, query.twice(), SourceSurvey::decode), loop)
                .thenComposeAsync(replies -> doubt(replies, source, publisher), loop);
    }

    private CompletableFuture<Optional<String>> doubt(Replies<Answer> replies, String source, String publisher) {
        Set<String> dead = new TreeSet<>();
        replies.byName().values().forEach(answer -> dead.addAll(answer.dead()));
        return reported.nonReaders(dead, (SOURCE + source)::equals)
                .thenApply(unrelated -> dead.stream()
                        .filter(name -> !unrelated.contains(name))
                        .findFirst()
                        .map(name -> name + " stopped answering without closing, and may have the later files")
                        .or(() -> doubt(replies, publisher)));
    }

    private byte[] answer(String source, String content, String publisher) {
        String self = context.options().node().name();
        List<String> dead = new ArrayList<>();
        boolean sawClose = self.equals(publisher);
        for (MemberView row : context.gossip().members().values()) {
            Member member = row.member();
            sawClose |= member.state() == MemberState.LEFT && member.id().name().equals(publisher);
            if (member.state() == MemberState.DEAD && member.nodeMetadata().isApplication()) {
                dead.add(member.id().name());
            }
        }
        boolean mayHaveLater = own.stream().anyMatch(each -> each.mayHaveOtherThan(source, content));
        return WireWriter.create()
                .writeString(mayHaveLater ? self + " may still have the later files" : "")
                .writeBoolean(sawClose)
                .writeList(dead, WireWriter::writeString)
                .toBytes();
    }

    private static Answer decode(PeerId node, byte[] answer) {
        WireReader in = WireReader.of(answer);
        return new Answer(text(in), in.readBoolean(), in.readList(in.remaining(), () -> text(in)));
    }

    private static Optional<String> doubt(Replies<Answer> replies, String publisher) {
        for (Answer answer : replies.byName().values()) {
            if (!answer.doubt().isEmpty()) {
                return Optional.of(answer.doubt());
            }
        }
        if (!replies.silentNames().isEmpty()) {
            return Optional.of(replies.silentNames().get(0) + " does not answer, or is not upgraded yet");
        }
        boolean sawClose = replies.byName().values().stream().anyMatch(Answer::sawPublisherClose);
        return sawClose ? Optional.empty() : Optional.of("no node saw " + publisher + " close, which published last");
    }

    private static String text(WireReader in) {
        return in.readString(TEXT_BYTES_MAX);
    }
}
