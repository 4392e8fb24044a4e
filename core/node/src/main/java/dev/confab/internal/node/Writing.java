package dev.confab.internal.node;

import dev.confab.internal.context.NodeContext;
import dev.confab.internal.gossip.ViewAge;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.local.ReadPath;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.write.BackupNotices;
import dev.confab.internal.write.CatchUp;
import dev.confab.internal.write.CheckedWrites;
import dev.confab.internal.write.CommandSender;
import dev.confab.internal.write.ListenerWaits;
import dev.confab.internal.write.NodeChecks;
import dev.confab.internal.write.RecentView;
import dev.confab.internal.write.SettingWaits;
import dev.confab.internal.write.Syncs;
import dev.confab.internal.write.TokenBarrier;
import dev.confab.internal.write.Writer;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The parts of a node that carry its writes to the leader, and wait until it shows them. Thread-safe. */
final class Writing {

    final CommandSender sender;
    final Writer writer;
    final CheckedWrites checked;
    final SettingWaits settingWaits;
    final Syncs syncs;
    final TokenBarrier tokens;
    final ListenerWaits listenerWaits;

    /** @param shown as for {@link Writer} */
    Writing(
            NodeContext context,
            ReadPath reads,
            Random random,
            Function<Writer.WaitFor, CompletableFuture<Void>> shown) {
        Replica replica = context.replica();
        NodeThreads threads = context.threads();
        CatchUp catchUp = new CatchUp.ByGossip(context.gossip(), context.route(), replica);
        this.sender = new CommandSender(
                context.route(),
                random.nextLong(),
                () -> replica.state().head(),
                System::nanoTime,
                departure -> {
                    threads.departures().execute(departure);
                    threads.wakeLoop(); // or it would sleep over the write's deadline
                },
                threads.supervisor().watch("the sender of writes"));
        this.writer = new Writer(sender, replica, catchUp, threads, System::nanoTime, shown);
        writer.refuseWhile(context.route()::writeRefusal);
        writer.finishBy(new BackupNotices(context.route()));
        ViewAge age = context.gossip().viewAge();
        RecentView view = new RecentView(writer, replica, age::nanos, age.clock()::nanos);
        NodeChecks checks = new NodeChecks(context.options().keyring(), context.clock());
        this.checked = new CheckedWrites(writer, replica, checks, view, threads, System::nanoTime);
        this.tokens = new TokenBarrier(replica, catchUp, threads);
        this.settingWaits = new SettingWaits(reads.settings(), threads);
        String name = context.options().node().name();
        this.syncs = new Syncs(name, writer, checked, settingWaits, reads);
        this.listenerWaits = new ListenerWaits(name, syncs::ofMaps, reads);
    }

    /** Fails the writes that are not decided, and takes no more. */
    void stopIntake() {
        checked.close();
        sender.close();
        listenerWaits.close();
    }

    /** Ends the waits for this node's replica. Call it after the loop has ended. */
    void close() {
        writer.close();
        tokens.close();
    }
}
