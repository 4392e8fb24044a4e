package dev.confab.writemodel;

import java.util.List;
import java.util.function.Function;

/**
 * A way to write.
 *
 * @param spaces where it is used
 * @param draw chooses the arguments of one write
 */
record Way(String name, List<Space> spaces, Function<Draw, Write> draw) {}
