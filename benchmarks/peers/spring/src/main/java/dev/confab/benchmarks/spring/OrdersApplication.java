package dev.confab.benchmarks.spring;

import dev.confab.benchmarks.member.Memory;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import javax.management.JMException;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.core.NestedExceptionUtils;

/**
 * The application, the same for all products. When it is ready, it prints its bean's size and the hash code of the other values. Then it
 * answers commands as {@link dev.confab.benchmarks.member.Commands} does, and ends with its input.
 */
@SpringBootConfiguration
@EnableAutoConfiguration
@EnableConfigurationProperties(Orders.class)
public class OrdersApplication {

    public static void main(String[] arguments) {
        run(new SpringApplication(OrdersApplication.class), arguments);
    }

    static void run(SpringApplication application, String[] arguments) {
        try {
            serve(application.run(arguments).getBean(Orders.class));
            System.exit(0);
        } catch (IOException | JMException | RuntimeException e) {
            System.out.println("! " + NestedExceptionUtils.getMostSpecificCause(e));
            System.exit(1);
        }
    }

    private static void serve(Orders orders) throws IOException, JMException {
        System.out.println("= " + orders.getSize() + " " + orders.getValues().hashCode());
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            System.out.println("= " + answer(orders, line.split(" ", -1)));
        }
    }

    private static long answer(Orders orders, String[] words) throws JMException {
        return switch (words[0]) {
            case "await" -> orders.arrival(Integer.parseInt(words[1])).join();
            case "heap" -> Memory.liveHeap();
            default -> throw new IllegalArgumentException("unknown command " + words[0]);
        };
    }
}
