package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.DryRun;
import dev.confab.Transaction;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        description = "Removes keys, all or none; asks if there are several.",
        footer = {"", "Example:", "  confab remove prod/acme/orders checkout.old --because OPS-77"})
final class RemoveCommand extends ClusterCommand {

    @Parameters(index = "0", paramLabel = "NAMESPACE")
    private String namespace = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "KEY")
    private List<String> keys = List.of();

    @Mixin
    private Approval approval = new Approval();

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    @Override
    Report run(Confab confab) {
        Transaction change = writeOptions.on(confab.transaction()).onlyIfChanged();
        keys.forEach(key -> change.remove(namespace, key));
        DryRun dryRun = change.dryRun();
        approval.require(program(), dryRun.differences().values(), RolloutNotices.of(confab, namespace, dryRun));
        return Report.of(confab, namespace, await(change.commit()));
    }
}
