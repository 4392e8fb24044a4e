package dev.confab.cli;

import picocli.CommandLine.Mixin;

/** A command that changes configuration, with the options that all of them have. Used once. */
abstract class WriteCommand extends ClusterCommand {
    @Mixin
    final WriteOptions writeOptions = new WriteOptions();

    @Mixin
    final WaitOption wait = new WaitOption();

    @Override
    boolean isWriting() {
        return true;
    }

    /** Returns a write with the user's name and reason. */
    final ApiRequest request(String method, String operation) {
        return writeOptions.addTo(ApiRequest.of(method, operation));
    }

    /** As the other, for an operation on one namespace. */
    final ApiRequest request(String method, String operation, String namespace) {
        return writeOptions.addTo(ApiRequest.in(method, operation, namespace));
    }

    /** Reports a write; with {@code --wait}, also what the nodes made of it. */
    final Report report(Cluster cluster, Written written) {
        return wait.report(cluster, program(), written);
    }
}
