package dev.confab.cli;

/** A command that administers the cluster for the user: with their token if they have one, else with the certificate. Used once. */
abstract class AdminCommand extends MemberCommand {
    @Override
    protected final boolean isWriting() {
        return true;
    }
}
