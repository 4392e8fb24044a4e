package dev.confab.examples.rollout;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.Rollout;
import dev.confab.rollout.Adoption;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutStatus;
import dev.confab.rollout.Step;
import dev.confab.settings.Setting;
import dev.confab.settings.Subject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Three rollouts on five nodes in one process: one is promoted, one is taken back, one is for beta users. Ends by itself. */
public final class GrayRelease {

    private static final String ORDERS = "prod/acme/orders";
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int FOLLOWERS = 4;

    private GrayRelease() {}

    /** Runs it; takes no arguments. */
    public static void main(String[] args) {
        List<Confab> followers = new ArrayList<>();
        try (Confab leader = Confab.start().awaitReady(PATIENCE)) {
            leader.map(ORDERS).put("pool.size", "10").join();
            try {
                for (int i = 1; i <= FOLLOWERS; i++) {
                    followers.add(
                            startApplication("orders-" + i, leader.status().address()));
                }
                rollOut(leader, "20");
                rollOut(leader, "0");
                rollOutToBetaUsers(followers.get(0));
            } finally {
                followers.forEach(Confab::close);
            }
        }
    }

    private static Confab startApplication(String name, String seed) {
        ConfabOptions options = ConfabOptions.builder()
                .node(name)
                .label("application", "orders")
                .seeds(seed)
                .build();
        Confab confab = Confab.start(options).awaitReady(PATIENCE);
        Setting<Integer> poolSize = confab.map(ORDERS).setting("pool.size", Integer.class, 5);
        poolSize.onChange((before, now) -> System.out.println("  " + name + ": pool.size " + before + " -> " + now));
        confab.check("database", () -> poolSize.get() > 0);
        return confab;
    }

    private static void rollOut(Confab confab, String poolSize) {
        Rollout rollout = confab.as("alice")
                .rollout()
                .put(ORDERS, "pool.size", poolSize)
                .to(Audience.nodes().label("application", "orders"))
                .steps(Step.nodes(1), Step.percent(50))
                .observe(Duration.ofSeconds(1))
                .because("OPS-77");
        System.out.print(rollout.preview());
        RolloutStatus ended =
                confab.rollout(rollout.start().join()).awaitEnd(PATIENCE).join();
        Adoption adoption = confab.awaitApplied(ended.revision(), 1.0, PATIENCE).join();
        System.out.println(ended + "\napplied by " + adoption.applied() + "\n");
    }

    private static void rollOutToBetaUsers(Confab confab) {
        Setting<Boolean> newLogin = confab.map(ORDERS).setting("login.new", Boolean.class, false);
        confab.rollout()
                .put(ORDERS, "login.new", "true")
                .to(Audience.requests().label("tier", "beta"))
                .steps(Step.percent(100))
                .paused()
                .start()
                .join();
        System.out.println(
                "new login for a beta user: " + newLogin.get(Subject.of(17).with("tier", "beta")));
        System.out.println("new login for another one: " + newLogin.get(Subject.of(18)));
    }
}
