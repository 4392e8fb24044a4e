package dev.confab.benchmarks.peers;

import static dev.confab.benchmarks.comparison.Arguments.choose;
import static dev.confab.benchmarks.comparison.Arguments.number;
import static dev.confab.benchmarks.comparison.Arguments.orAll;
import static dev.confab.benchmarks.comparison.Arguments.value;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The command line. Immutable.
 *
 * @param confabJars the folders whose jars take the place of this build's Confab jars
 */
record Options(List<Group> groups, List<Contender> contenders, Map<Contender, Path> confabJars, Size size) {

    static final String USAGE = """
            java -jar benchmarks/target/benchmarks.jar peers [options] [groups and contenders; by default all]
              groups             start spring first warm heap get silence failover
              contenders         build baseline jgroups-raft infinispan etcd
              --baseline FOLDER  Confab jars to compare with; without it, that column is left out
              --build FOLDER     Confab jars to measure instead of this build's
              --runs NUMBER      how often each time is measured; 3 by default
              --warm-up SECONDS  the longest warm-up of the voters in the group warm; 90 by default
              --quick            only shows that it works""";

    static Options parse(List<String> arguments) {
        Set<Group> groups = EnumSet.noneOf(Group.class);
        Set<Contender> contenders = EnumSet.noneOf(Contender.class);
        Map<Contender, Path> jars = new EnumMap<>(Contender.class);
        Size size = arguments.contains("--quick") ? Size.QUICK : Size.FULL;
        Deque<String> words = new ArrayDeque<>(arguments);
        while (!words.isEmpty()) {
            String word = words.remove();
            switch (word) {
                case "--quick" -> {}
                case "--baseline" -> jars.put(Contender.BASELINE, Path.of(value(word, words)));
                case "--build" -> jars.put(Contender.BUILD, Path.of(value(word, words)));
                case "--runs" -> size = size.withRuns(number(value(word, words)));
                case "--warm-up" -> size = size.withWarmUpSeconds(number(value(word, words)));
                default -> {
                    if (!choose(word, Group.values(), groups) && !choose(word, Contender.values(), contenders)) {
                        throw new IllegalArgumentException("expected an option, a group or a contender, found " + word);
                    }
                }
            }
        }
        return new Options(orAll(groups, Group.values()), orAll(contenders, Contender.values()), jars, size);
    }
}
