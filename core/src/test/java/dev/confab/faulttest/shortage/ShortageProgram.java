package dev.confab.faulttest.shortage;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.faulttest.history.HistoryCodec;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.List;

/** Runs an {@link Application} for a {@link NodeProcess}, and adds the command {@code exhaust <resource> <millis>}. */
public final class ShortageProgram {

    private ShortageProgram() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Application application = new Application(List.of(arguments));
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ", -1);
            String answer = words[1].equals("exhaust")
                    ? exhaust(Resource.valueOf(words[2]), Duration.ofMillis(Long.parseLong(words[3])))
                    : application.apply(words[1]);
            System.out.println(HistoryCodec.ANSWER + "\t" + words[0] + "\t" + answer.replace('\n', ' '));
        }
        Runtime.getRuntime().halt(0); // the test has ended
    }

    private static String exhaust(Resource resource, Duration hold) throws IOException, InterruptedException {
        boolean hasRunOut = resource.exhaust(hold.toNanos());
        Resource.awaitHeap();
        return hasRunOut ? Application.OK : "error " + resource + " did not run out";
    }
}
