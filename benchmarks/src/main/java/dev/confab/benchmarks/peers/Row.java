package dev.confab.benchmarks.peers;

import dev.confab.benchmarks.comparison.Table;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows of the table, in their order. */
enum Row implements Table.Row<Contender> {
    JOIN(Group.START, "a new follower starts and reads 1,000 keys, s"),
    JOIN_SHARED(Group.START, "that start with class data sharing, s"),
    JOIN_TLS(Group.START, "that start with TLS, s"),
    RESTART(Group.START, "a follower restarts from its disk, s"),
    RESTART_TLS(Group.START, "that restart with TLS, s"),
    SPRING(Group.SPRING, "the Spring example joins with TLS, from its launch until it accepts traffic, s"),
    SPRING_ADDED(Group.SPRING, "what Confab adds to that, s"),
    SPRING_ALONE(Group.SPRING, "the example without Confab, with an archive of its classes, s"),
    SPRING_TRAINED(Group.SPRING, "the example joins, with the archive of a run without a cluster, s"),
    SPRING_JOINED(Group.SPRING, "the same with the archive of a real join, s"),
    VOTER_RESTART(Group.FAILOVER, "a voter restarts from its disk after `kill -9`, s"),
    FIRST_PUT(Group.FIRST, "the first put after the start, until the listeners of both other voters have it, ms"),
    TENTH_PUT(Group.FIRST, "the same for the tenth put, ms"),
    EARLY_PROPAGATION(Group.FIRST, "the same at 100 puts a second, in the first seconds, ms"),
    WARM_PROPAGATION(Group.WARM, "a put until both listeners have it, at 100 a second, warm, ms"),
    PUT(Group.WARM, "a put on the leader until it is acknowledged, warm, ms"),
    RATE(Group.WARM, "such puts a second, 64 at a time"),
    ALLOCATION(Group.WARM, "memory that three voters allocate for one such put, kB"),
    FOLLOWER_TIME(
            Group.WARM,
            "processor time of a listening follower for each commit at 100 a second, without the JIT compiler, us"),
    HEAP(Group.HEAP, "heap of a voter for each entry of 207 characters that a put wrote, B"),
    GET(Group.GET, "`get(key, fallback)`, ns"),
    GET_RATIO(Group.GET, "`get(key, fallback)` as a multiple of `ConcurrentHashMap`"),
    SILENT_VOTERS(Group.SILENCE, "three voters without writes, together, % of a core"),
    SILENT_FOLLOWER(Group.SILENCE, "a follower without writes, % of a core"),
    KILL(Group.FAILOVER, "next write after `kill -9` of the leader, s"),
    STOP(Group.FAILOVER, "next write after `kill -STOP` of the leader, s");

    private static final String NO_DISK = "Has no disk, so a restart is a join.";
    private static final String NO_TLS = "Supports TLS, but this command sets it up only for Confab and etcd.";

    private final Group group;
    private final String what;

    Row(Group group, String what) {
        this.group = group;
        this.what = what;
    }

    static List<Row> of(List<Group> groups) {
        return Stream.of(values()).filter(row -> groups.contains(row.group)).toList();
    }

    @Override
    public Group group() {
        return group;
    }

    @Override
    public String what() {
        return what;
    }

    @Override
    public boolean isMeasuredOnce() {
        return this == HEAP;
    }

    @Override
    public @Nullable String footnote(Contender contender) {
        return switch (contender) {
            case BUILD, BASELINE ->
                this == EARLY_PROPAGATION
                        ? "Three cold JVMs fill two cores, so on such a machine this measures a queue."
                        : null;
            case JGROUPS_RAFT ->
                switch (this) {
                    case JOIN, JOIN_SHARED ->
                        "A learner, which the leader updates once a second by default (`resend_interval`).";
                    case FOLLOWER_TIME -> "Not measured: its learners do not get each commit at once by default.";
                    case GET, GET_RATIO -> "The benchmark's own `ConcurrentHashMap`.";
                    default -> ofJGroups();
                };
            case INFINISPAN ->
                switch (this) {
                    case RESTART, VOTER_RESTART -> NO_DISK;
                    case PUT, RATE, FIRST_PUT, TENTH_PUT, EARLY_PROPAGATION, WARM_PROPAGATION -> "Not durable.";
                    case KILL -> "Has no leader; the coordinator is killed.";
                    default -> ofJGroups();
                };
            case ETCD ->
                switch (this) {
                    case JOIN, JOIN_SHARED, JOIN_TLS -> "A client that reads all keys.";
                    case RESTART, RESTART_TLS -> NO_DISK;
                    case PUT, RATE, FIRST_PUT, TENTH_PUT, EARLY_PROPAGATION, WARM_PROPAGATION ->
                        "Includes gRPC between jetcd and its server; the others run in the caller's JVM.";
                    case FOLLOWER_TIME, SILENT_FOLLOWER ->
                        "A client without a copy; the server's work for it is not counted.";
                    case KILL, STOP -> "Waits for the election timeout, 1 s by default.";
                    case ALLOCATION, HEAP -> "The server is not a JVM.";
                    case GET, GET_RATIO -> "A serializable read from a server on loopback; jetcd has no cache.";
                    default -> null;
                };
        };
    }

    private @Nullable String ofJGroups() {
        return switch (this) {
            case JOIN_TLS, RESTART_TLS -> NO_TLS;
            case STOP ->
                "JGroups suspects a silent member after 40 s by default (`FD_ALL3`). Puts are tried every 2.5 s by then.";
            default -> null;
        };
    }
}
