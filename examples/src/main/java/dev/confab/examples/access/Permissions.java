package dev.confab.examples.access;

import dev.confab.Access;
import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.access.Credential;
import dev.confab.access.Right;
import dev.confab.history.HistoryRange;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Observes what an application writes, grants it, enforces the grants, and lets a user write with a token. Ends by itself. */
public final class Permissions {

    private static final String VOTER = "config.acme.example";
    private static final String APPLICATION = "orders.acme.example";
    private static final String ORDERS = "prod/acme/orders";
    private static final String BILLING = "prod/acme/billing";
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private Permissions() {}

    /** Runs it; takes no arguments. */
    public static void main(String[] args) throws Exception {
        try (Company company = new Company()) {
            ConfabOptions voterOptions = ConfabOptions.builder()
                    .node("config-1")
                    .tls(company.certificate(VOTER).voters(VOTER))
                    .tokens(Company.ISSUER, Company.AUDIENCE, company.tokenKeys())
                    .build();
            try (Confab voter = Confab.start(voterOptions).awaitReady(PATIENCE)) {
                ConfabOptions ordersOptions = ConfabOptions.builder()
                        .node("orders-1")
                        .seeds(voter.status().address())
                        .tls(company.certificate(APPLICATION).voters(VOTER))
                        .build();
                try (Confab orders = Confab.start(ordersOptions).awaitReady(PATIENCE)) {
                    observeAndEnforce(voter.access(), orders);
                    writeAsUsers(voter.access(), orders, company);
                    orders.sync().join();
                    System.out.println("\nThe audit names who was proven:");
                    voter.audit(HistoryRange.last(3))
                            .entries()
                            .forEach(entry -> System.out.println("  " + entry.author()));
                }
            }
        }
    }

    private static void observeAndEnforce(Access access, Confab orders) {
        access.observe().join();
        show("observing, orders writes " + ORDERS, orders.map(ORDERS).put("pool.size", "10"));
        access.denials()
                .join()
                .forEach(denial -> System.out.println("  would be denied: " + denial.right() + " on "
                        + denial.namespace() + " for " + denial.principal()));

        access.grant("cert:" + APPLICATION, ORDERS, Right.WRITE).join();
        access.enforce().join();
        show("enforcing, orders writes " + ORDERS, orders.map(ORDERS).put("pool.size", "20"));
        show("enforcing, orders writes " + BILLING, orders.map(BILLING).put("currency", "USD"));
    }

    private static void writeAsUsers(Access access, Confab orders, Company company) throws Exception {
        access.grant("group:acme-ops", "prod/acme", Right.ADMIN).join();
        Author alice = orders.as(Credential.jwt(company.logIn("alice", "acme-ops")));
        Author bob = orders.as(Credential.jwt(company.logIn("bob")));

        show("alice of acme-ops writes " + BILLING, alice.map(BILLING).put("currency", "EUR"));
        show("bob writes " + ORDERS, bob.map(ORDERS).put("pool.size", "99"));
        System.out.println(access.explain("user:bob", ORDERS));
        show("alice lets bob write there", alice.access().grant("user:bob", ORDERS, Right.WRITE));
        show("bob writes " + ORDERS, bob.map(ORDERS).put("pool.size", "30"));
    }

    private static void show(String what, CompletableFuture<?> write) {
        try {
            write.join();
            System.out.println(what + ": done");
        } catch (CompletionException e) {
            System.out.println(what + ": " + e.getCause());
        }
    }
}
