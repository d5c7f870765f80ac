package io.gokafka.common.tls;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Splits PEM (RFC 7468) into its blocks, in linear time. The JDK's own decoder is a preview in Java 25, and lacks the older key formats. */
final class Pem {
    static final String BEGIN = "-----BEGIN ";

    private static final String DASHES = "-----";
    private static final int MAX_LABEL_LENGTH = 64;

    /** One block. {@code body} is the text between the BEGIN and END lines. */
    record Block(String label, String body) {
        /** The decoded bytes; throws {@link IllegalArgumentException} when the body is not Base64. */
        byte[] content() {
            int header = body.lastIndexOf(':');
            return Base64.getMimeDecoder().decode(header < 0 ? body : body.substring(lineEnd(header)));
        }

        /** The value of a header (RFC 1421). OpenSSL's traditional encrypted keys have headers. */
        Optional<String> header(String name) {
            int at = body.indexOf(name + ":");
            return at < 0
                    ? Optional.empty()
                    : Optional.of(
                            body.substring(at + name.length() + 1, lineEnd(at)).strip());
        }

        private int lineEnd(int from) {
            int end = body.indexOf('\n', from);
            return end < 0 ? body.length() : end;
        }
    }

    private Pem() {}

    /** All blocks; text between blocks is skipped. Throws {@link IllegalArgumentException} when a block has no end. */
    static List<Block> blocks(String text) {
        List<Block> blocks = new ArrayList<>();
        int at = text.indexOf("-----BEGIN");
        while (at >= 0) {
            int labelStart = at + BEGIN.length();
            int labelEnd = text.indexOf(DASHES, labelStart);
            if (labelEnd < 0 || labelEnd - labelStart > MAX_LABEL_LENGTH) {
                throw truncated();
            }
            String label = text.substring(labelStart, labelEnd);
            String endLine = "-----END " + label + DASHES;
            int bodyStart = labelEnd + DASHES.length();
            int bodyEnd = text.indexOf(DASHES, bodyStart);
            if (!label.matches("[A-Z0-9 #.]+") || !text.startsWith(endLine, bodyEnd)) {
                throw truncated();
            }
            blocks.add(new Block(label, text.substring(bodyStart, bodyEnd)));
            at = text.indexOf("-----BEGIN", bodyEnd + endLine.length());
        }
        return blocks;
    }

    private static IllegalArgumentException truncated() {
        return new IllegalArgumentException("the file ends in the middle of a block, or an END line is missing");
    }
}
