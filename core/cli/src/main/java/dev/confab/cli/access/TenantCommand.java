package dev.confab.cli.access;

import dev.confab.cli.ProgramCommand;
import picocli.CommandLine.Command;

@Command(
        description = "Sets up a tenant: a prefix with grants and a quota.",
        subcommands = TenantAddCommand.class,
        footer = "  confab tenant add prod/acme --admin group:acme-ops")
public final class TenantCommand extends ProgramCommand {

    @Override
    public Integer call() {
        throw new IllegalArgumentException(
                "expected confab tenant add; confab access and confab quota list what tenants have");
    }
}
