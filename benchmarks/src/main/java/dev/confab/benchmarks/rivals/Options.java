package dev.confab.benchmarks.rivals;

import dev.confab.benchmarks.comparison.Arguments;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The command line. Immutable.
 *
 * @param products the columns, always with the baseline
 * @param changes how many changes each launch gets
 */
record Options(List<Group> groups, List<Product> products, int runs, int changes) {

    static final String USAGE = """
            java -jar benchmarks/target/benchmarks.jar rivals [options] [groups and products; by default all]
              groups         start change outage
              products       follower client consul zookeeper config-server central-dogma
              --runs NUMBER  how often each application is launched; 3 by default
              --quick        only shows that it works""";

    static Options parse(List<String> arguments) {
        Set<Group> groups = EnumSet.noneOf(Group.class);
        Set<Product> products = EnumSet.noneOf(Product.class);
        boolean isQuick = arguments.contains("--quick");
        int runs = isQuick ? 1 : 3;
        Deque<String> words = new ArrayDeque<>(arguments);
        while (!words.isEmpty()) {
            String word = words.remove();
            switch (word) {
                case "--quick" -> {}
                case "--runs" -> runs = Arguments.number(Arguments.value(word, words));
                default -> {
                    if (Arguments.choose(word, Product.values(), products)) {
                        products.add(Product.BASELINE);
                    } else if (!Arguments.choose(word, Group.values(), groups)) {
                        throw new IllegalArgumentException("expected an option, a group or a product, found " + word);
                    }
                }
            }
        }
        return new Options(
                Arguments.orAll(groups, Group.values()),
                Arguments.orAll(products, Product.values()),
                runs,
                isQuick ? 3 : 15);
    }

    Options without(Product product) {
        return new Options(
                groups, products.stream().filter(each -> each != product).toList(), runs, changes);
    }

    List<Row> rows() {
        return Stream.of(Row.values())
                .filter(row -> groups.contains(row.group()))
                .toList();
    }

    /** The order of the turns in that run. Every other run is reversed, so a steady drift of the machine cancels out in each pair. */
    List<Product> turns(int run) {
        List<Product> order = new ArrayList<>(products);
        if (run % 2 == 1) {
            Collections.reverse(order);
        }
        return order;
    }
}
