package dev.confab.internal.spring.start;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.springframework.core.NativeDetector;
import org.springframework.core.io.ClassPathResource;

/** Loads the classes of a join with TLS in a training run, whose node is in memory, so that they get into the archive. It runs none of their code. */
final class TrainingClasses {

    private TrainingClasses() {}

    static void load() {
        if (NativeDetector.inNativeImage()) { // which has no archive, and lacks the list
            return;
        }
        for (String name : names()) {
            try {
                var unused = Class.forName(name, false, TrainingClasses.class.getClassLoader())
                        .getNestMembers(); // loads them
            } catch (ClassNotFoundException | LinkageError e) {
                // It belongs to another version of the JDK or of Netty.
            }
        }
    }

    static List<String> names() {
        try {
            return new ClassPathResource("META-INF/confab-training.txt", TrainingClasses.class.getClassLoader())
                    .getContentAsString(UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
