package dev.confab.writemodel;

import dev.confab.model.ImportMode;
import java.util.List;
import java.util.stream.Stream;

/** All ways to write. To add one, list it here, and write a method that draws its arguments and returns its call and its effect. */
final class Ways {

    private static final List<Space> ANY = List.of(Space.values());
    private static final List<Space> UNORDERED = List.of(Space.PLAIN, Space.SEALED);

    static final Way PUT_BUSY_KEY = new Way("put", ANY, draw -> ValueWrites.put(draw, Draw.BUSY_KEY));
    static final Way PAUSE = new Way("rollout.pause", UNORDERED, RolloutWrites::pause);
    static final Way REPLACE_SCHEMA = new Way("schema.replace", UNORDERED, SchemaWrites::replace);

    static final List<Way> OF_SCHEMAS = List.of(
            new Way("schema.set", UNORDERED, SchemaWrites::set),
            new Way("schema.remove", UNORDERED, SchemaWrites::remove),
            REPLACE_SCHEMA);

    /** Another node may use these at any time before a burst. */
    static final List<Way> OF_CONTENT = List.of(
            new Way("put", ANY, draw -> ValueWrites.put(draw, draw.key())),
            new Way("putIfChanged", ANY, ValueWrites::putIfChanged),
            new Way("compareAndSet", ANY, ValueWrites::compareAndSet),
            new Way("remove", UNORDERED, ValueWrites::remove),
            new Way("transaction", UNORDERED, ValueWrites::transaction),
            new Way("temporary put", UNORDERED, ValueWrites::putTemporary),
            new Way("schedule", UNORDERED, ValueWrites::schedule),
            new Way("cancel", UNORDERED, ValueWrites::cancel),
            new Way("list.put", UNORDERED, ListWrites::put),
            new Way("list.remove", UNORDERED, ListWrites::remove),
            new Way("remove of an item's key", UNORDERED, ListWrites::makeGap),
            new Way("list.removeItem", UNORDERED, ListWrites::removeItem),
            new Way("list.renumber", UNORDERED, ListWrites::renumber),
            new Way("merging import", UNORDERED, draw -> ImportWrites.values(draw, ImportMode.MERGE)),
            new Way("replacing import", UNORDERED, draw -> ImportWrites.values(draw, ImportMode.REPLACE)),
            new Way("import with an order", List.of(Space.ORDERED), ImportWrites::inOrder),
            new Way("importIfRevision", UNORDERED, ImportWrites::ifRevision),
            new Way("rollback to a revision", ANY, RollbackWrites::toRevision),
            new Way("rollback to a time", ANY, RollbackWrites::toTime),
            new Way("rollback to a label", ANY, RollbackWrites::toLabel),
            new Way("label", ANY, LabelWrites::labelPresent),
            new Way("label of a revision", ANY, LabelWrites::labelRevision),
            new Way("moveLabel", ANY, LabelWrites::move),
            new Way("removeLabel", ANY, LabelWrites::remove),
            new Way("rollout.start", UNORDERED, RolloutWrites::start),
            PAUSE,
            new Way("rollout.resume", UNORDERED, RolloutWrites::resume),
            new Way("rollout.advance", UNORDERED, RolloutWrites::advance),
            new Way("rollout.promote", UNORDERED, RolloutWrites::promote),
            new Way("rollout.abort", UNORDERED, RolloutWrites::abort));

    static final List<Way> ALL =
            Stream.concat(OF_CONTENT.stream(), OF_SCHEMAS.stream()).toList();

    private Ways() {}
}
