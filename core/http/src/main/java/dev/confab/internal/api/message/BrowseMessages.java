package dev.confab.internal.api.message;

import dev.confab.internal.api.message.HistoryMessages.DifferenceView;
import dev.confab.internal.api.message.ValueMessages.SearchMatch;
import dev.confab.internal.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a person browses: small pages, whatever the size of the store. */
public interface BrowseMessages {

    /** Who made a revision, if the history still has it. */
    record Authorship(long revision, Optional<String> author, Optional<Instant> time) {}

    record TreePage(List<TreeBranch> branches, Optional<String> next) {}

    record TreeBranch(String path, long keys, boolean hasChildren, Optional<Authorship> changed) {}

    record EntryPage(
            String position,
            long keys,
            List<String> unreadableLayers,
            List<String> sealedLayers,
            List<String> describableLayers,
            List<EntryView> entries,
            List<String> lists,
            List<DescriptionView> descriptions,
            Optional<String> next) {}

    record EntryView(
            String key,
            String value,
            @Json.Flag boolean cut,
            String layer,
            List<String> overrides,
            Authorship changed,
            Optional<String> rule,
            @Json.Flag boolean temporary,
            Optional<Instant> scheduled) {}

    /** What the schema of that layer says of a key, or of a list by its name. */
    record DescriptionView(String key, String layer, String text) {}

    /** A {@link ValueMessages.SearchPage}. The first one also has the names and descriptions that contain the text, if any do. */
    record SearchAnswer(
            List<SearchMatch> matches,
            long namespaces,
            long unsearched,
            Optional<String> next,
            Optional<List<String>> matchingNamespaces,
            Optional<List<DescriptionView>> matchingDescriptions) {}

    record DescriptionBody(String text) {}

    /** The different lists of layers that running applications have, and how many nodes are silent. The command line of 1.1.0 requires {@code older}, which is 0. */
    record LayerListsView(List<LayerListView> lists, long silent, long older) {}

    /** Added layers that the caller may not read are left out, and counted. */
    record LayerListView(List<String> layers, long unreadable, List<String> applications) {}

    record UsageView(List<KeyReaders> keys, long silent) {}

    record KeyReaders(String layer, String key, List<String> applications, List<String> onlyWatching) {}

    record ActivityView(String position, boolean changed) {}

    record RightView(Optional<String> missing) {}

    record ComparisonPage(
            String position,
            List<DifferenceView> differences,
            Map<String, List<String>> lists,
            Optional<String> next) {}

    record RenderBody(String format, @Json.WithNulls Map<String, @Nullable String> changes, List<String> order) {}

    record TextView(String position, long revision, String text) {}

    record ParseBody(String format, String before, String after) {}

    /** A list with all its values in the new text, the masked ones too. */
    record ChangedList(String name, Map<String, String> values) {}

    /** It has the order of the new text if keys came or changed places, and {@code moves} says the latter. */
    record TextChanges(
            @Json.WithNulls Map<String, @Nullable String> changes,
            Optional<List<String>> order,
            @Json.Flag boolean moves,
            List<ChangedList> lists) {}
}
