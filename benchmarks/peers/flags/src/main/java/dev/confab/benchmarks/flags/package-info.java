/**
 * The flag evaluators of LaunchDarkly and Unleash, without a network. {@code FlagPeerBenchmark} makes each with the name of a workload,
 * the ids and tiers of the subjects, and the listed ids. It then asks by a subject's index.
 */
@NullMarked
package dev.confab.benchmarks.flags;

import org.jspecify.annotations.NullMarked;
