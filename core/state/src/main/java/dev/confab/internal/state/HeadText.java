package dev.confab.internal.state;

import dev.confab.gossip.wire.Chain;
import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A head as stored text: {@code counter-id/revision/chain}, with the id and the whole chain in hexadecimal. */
public final class HeadText {

    private static final Pattern HEAD = Pattern.compile("(\\d{1,18})-([0-9a-f]{1,16})/(\\d{1,18})/([0-9a-f]{64})");

    private HeadText() {}

    public static String of(Head head) {
        return head.epoch() + "/" + head.revision() + "/"
                + HexFormat.of().formatHex(head.chain().bytes());
    }

    /** Returns empty if the text is no head. */
    public static Optional<Head> parse(String text) {
        return Optional.of(HEAD.matcher(text))
                .filter(Matcher::matches)
                .map(parts -> new Head(
                        new Epoch(Long.parseLong(parts.group(1)), HexFormat.fromHexDigitsToLong(parts.group(2))),
                        Long.parseLong(parts.group(3)),
                        Chain.of(HexFormat.of().parseHex(parts.group(4)))));
    }
}
