package dev.confab.benchmarks.peers;

/** A column of the table. */
enum Contender {
    BUILD("build", "confab", "confab.ConfabMember", "confab-core"),
    BASELINE("baseline", "confab", "confab.ConfabMember", "confab-core"),
    JGROUPS_RAFT("jgroups-raft", "jgroups-raft", "jgroupsraft.JGroupsRaftMember", "jgroups(-raft)?"),
    INFINISPAN("Infinispan", "infinispan", "infinispan.InfinispanMember", "infinispan-core|jgroups"),
    ETCD("etcd", "etcd", "etcd.EtcdMember", "jetcd-core");

    private final String title;
    private final String module;
    private final String mainClass;
    private final String mainArtifacts;

    Contender(String title, String module, String mainClass, String mainArtifacts) {
        this.title = title;
        this.module = module;
        this.mainClass = mainClass;
        this.mainArtifacts = mainArtifacts;
    }

    /** The directory in {@code benchmarks/peers}. */
    String module() {
        return module;
    }

    String mainClass() {
        return "dev.confab.benchmarks." + mainClass;
    }

    /** Whether the jar of that name tells the product's version. */
    boolean isMainJar(String name) {
        return name.matches("(" + mainArtifacts + ")-\\d.*");
    }

    boolean isConfab() {
        return this == BUILD || this == BASELINE;
    }

    /** Members of JGroups that start at once may each found a cluster, and merge only many seconds later. */
    boolean startsInTurn() {
        return this == JGROUPS_RAFT || this == INFINISPAN;
    }

    /** What an acknowledged put has reached. */
    String durability() {
        return switch (this) {
            case BUILD, BASELINE -> "`FSYNC`, with history";
            case JGROUPS_RAFT ->
                "`FileBasedLog` with `log_use_fsync`; `send_commits_immediately` while there are listeners";
            case INFINISPAN -> "**not durable**: a synchronously replicated cache in memory";
            case ETCD -> "fsync; each voter is a server and a JVM with its client, and processor time counts both";
        };
    }

    @Override
    public String toString() {
        return title;
    }
}
