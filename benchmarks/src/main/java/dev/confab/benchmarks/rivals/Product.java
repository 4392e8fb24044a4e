package dev.confab.benchmarks.rivals;

/** A column of the table. */
enum Product {
    BASELINE("baseline", ".", "spring-boot"),
    FOLLOWER("follower", "confab", "confab-core"),
    CLIENT("client", "confab-client", "confab-client"),
    CONSUL("Consul", "consul", "spring-cloud-consul-config"),
    ZOOKEEPER("ZooKeeper", "zookeeper", "spring-cloud-zookeeper-config|curator-framework|zookeeper"),
    CONFIG_SERVER("Config Server", "config", "spring-cloud-config-client"),
    CENTRAL_DOGMA("Central Dogma", "dogma", "centraldogma-client-armeria");

    private final String title;
    private final String module;
    private final String mainArtifacts;

    Product(String title, String module, String mainArtifacts) {
        this.title = title;
        this.module = module;
        this.mainArtifacts = mainArtifacts;
    }

    /** All libraries of the application with this product. */
    Libraries libraries() {
        return Libraries.of(module);
    }

    String versions() {
        return libraries().versions(mainArtifacts);
    }

    String mainClass() {
        return "dev.confab.benchmarks.spring." + (this == CENTRAL_DOGMA ? "DogmaApplication" : "OrdersApplication");
    }

    @Override
    public String toString() {
        return title;
    }
}
