package dev.confab.internal.seal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The blocks of a PEM text (RFC 7468), also after an editor, a shell or an environment variable has changed its line ends or encoding. */
public final class Pem {

    /** A key has about 120. */
    private static final int BYTES_MAX = 64 * 1024;

    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----(.*?)-----END \\1-----", Pattern.DOTALL);
    private static final Pattern BLANKS = Pattern.compile("\\s|\\\\[rn]|[^\\p{ASCII}]");

    /** PEM, its Base64 line alone, or all of it in Base64 once more, as Kubernetes prints it. No message may repeat these. */
    private static final Pattern LIKE_A_KEY = Pattern.compile("-----BEGIN|MC4CAQAwBQYDK2V|LS0tLS1CRUdJTi");

    private Pem() {}

    /**
     * Returns the bytes of a key file.
     *
     * @throws UncheckedIOException if it cannot be read
     * @throws IllegalArgumentException if the path is the text of a key
     */
    public static byte[] read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(BYTES_MAX + 1);
        } catch (IOException e) {
            if (LIKE_A_KEY.matcher(file.toString()).find()) {
                throw new IllegalArgumentException(
                        "expected the name of a key file, found the text of a key; write it to a file, or pass it as bytes");
            }
            throw new UncheckedIOException("a key file must be readable, was " + file + " (" + e + ")", e);
        }
    }

    /**
     * Returns the content of the only block with that label.
     *
     * @throws IllegalArgumentException with what was found instead; never with any of the content
     */
    static byte[] only(String label, byte[] pem) {
        if (pem.length > BYTES_MAX) {
            throw new IllegalArgumentException("more than " + BYTES_MAX + " bytes");
        }
        String text = new String(pem, StandardCharsets.ISO_8859_1).replace("\0", ""); // ASCII in UTF-16 too
        List<MatchResult> blocks = BLOCK.matcher(text).results().toList();
        List<MatchResult> wanted =
                blocks.stream().filter(block -> block.group(1).equals(label)).toList();
        if (blocks.isEmpty()) {
            throw new IllegalArgumentException(text.isBlank() ? "nothing" : "no complete PEM block");
        } else if (wanted.isEmpty()) {
            throw new IllegalArgumentException("BEGIN " + blocks.get(0).group(1));
        } else if (wanted.size() > 1) {
            throw new IllegalArgumentException(wanted.size() + " keys, each of which needs a file of its own");
        }
        try {
            return Base64.getDecoder()
                    .decode(BLANKS.matcher(wanted.get(0).group(2)).replaceAll(""));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("a block that is not Base64");
        }
    }
}
