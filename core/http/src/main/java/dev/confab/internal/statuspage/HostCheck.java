package dev.confab.internal.statuspage;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses requests that name this page by a foreign host name: a web page that somebody reads on this machine could point its own name
 * at loopback, and read what is here. No web page can do that with an IP address.
 *
 * @param own the host that the page is configured with
 */
record HostCheck(String own) {

    private static final Pattern PORT = Pattern.compile(":\\d*$");
    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");
    private static final Pattern IPV6 = Pattern.compile("\\[[0-9A-Fa-f:.]+(%[\\w.-]+)?]");

    /** @param header null if there is none, as no browser does it */
    boolean accepts(@Nullable String header) {
        if (header == null) {
            return true;
        }
        String host = PORT.matcher(header).replaceFirst("");
        return IPV4.matcher(host).matches()
                || IPV6.matcher(host).matches()
                || host.equalsIgnoreCase("localhost")
                || host.equalsIgnoreCase(own);
    }
}
