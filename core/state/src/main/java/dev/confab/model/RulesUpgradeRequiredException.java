package dev.confab.model;

/**
 * The call needs newer rules than the cluster has, which still goes by those of an older release; nothing was done. Run the newer release on
 * every voter, then call {@code Confab.upgradeRules()}.
 */
public final class RulesUpgradeRequiredException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** @param required the first version of the rules that has what is called */
    public RulesUpgradeRequiredException(int required, int present) {
        super("this needs version " + required + " of the cluster's rules, which are at version " + present
                + ": call upgradeRules() once every voter runs a release that supports them");
    }
}
