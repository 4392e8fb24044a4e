package dev.confab.internal.client;

import dev.confab.testing.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Starts a real nginx for a test. The caller ends the process. */
final class Nginx {

    private static final String FILE = """
            daemon off; master_process off; user root; pid pid; error_log stderr;
            events {}
            http {
              access_log off;
              client_body_temp_path 1; proxy_temp_path 2; fastcgi_temp_path 3; uwsgi_temp_path 4; scgi_temp_path 5;
              SERVERS
            }
            """;

    private Nginx() {}

    /** Uses the file of the manual, with a certificate for {@code localhost}. */
    static Process startAsInTheManual(Path home, String address, List<String> apis) throws IOException {
        String upstream = apis.stream().map(api -> "server " + api + ";").collect(Collectors.joining(" "));
        return start(
                home,
                Files.readString(Path.of("../../docs/reference/clients.md"))
                        .replaceFirst("(?s).*```nginx(.*?)```.*", "$1")
                        .replaceFirst("(server 10\\.0\\.0\\.\\d:7602;\\s*)+", upstream)
                        .replace("listen 7602", "listen " + address)
                        .replace("config.acme.example", "localhost")
                        .replace(
                                "/etc/confab/authority.pem",
                                TestAuthority.authority().toString())
                        .replace(
                                "/etc/confab/api.pem",
                                TestAuthority.certificate("localhost").toString())
                        .replace(
                                "/etc/confab/api.key",
                                TestAuthority.key("localhost").toString()));
    }

    /** Puts that text into the block {@code http}. */
    static Process start(Path home, String servers) throws IOException {
        Path file = Files.writeString(home.resolve("nginx.conf"), FILE.replace("SERVERS", servers));
        return new ProcessBuilder("nginx", "-p", home.toString(), "-c", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("nginx.log").toFile())
                .start();
    }
}
