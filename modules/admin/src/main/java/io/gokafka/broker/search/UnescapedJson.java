package io.gokafka.broker.search;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * JSON with its escapes decoded. Many writers escape all non-ASCII characters, but users search for the characters themselves.
 *
 * @param source the original JSON, which may be truncated
 */
record UnescapedJson(String source, String text) {
    private static final String NAMES = "\"\\/bfnrt";
    private static final String CHARACTERS = "\"\\/\b\f\n\r\t";
    private static final int HEX_ESCAPE = 6;

    /** Empty if the text has no escapes or does not start like JSON. */
    static Optional<UnescapedJson> of(String source) {
        if (source.indexOf('\\') < 0 || "{[\"".indexOf(source.stripLeading().charAt(0)) < 0) {
            return Optional.empty();
        }
        StringBuilder text = new StringBuilder(source.length());
        for (int at = 0; at < source.length(); ) {
            int width = widthAt(source, at);
            text.append(
                    switch (width) {
                        case HEX_ESCAPE -> (char) HexFormat.fromHexDigits(source, at + 2, at + width);
                        case 2 -> CHARACTERS.charAt(NAMES.indexOf(source.charAt(at + 1)));
                        default -> source.charAt(at);
                    });
            at += width;
        }
        return Optional.of(new UnescapedJson(source, text.toString()));
    }

    /** Maps hits in the text to positions in the source. The hits must be sorted and must not overlap. */
    List<TextSearch.Hit> inSource(List<TextSearch.Hit> hits) {
        List<TextSearch.Hit> moved = new ArrayList<>();
        int inText = 0;
        int end = 0;
        for (TextSearch.Hit hit : hits) {
            int start = skip(end, hit.start() - inText);
            end = skip(start, hit.end() - hit.start());
            inText = hit.end();
            moved.add(new TextSearch.Hit(start, end));
        }
        return moved;
    }

    private int skip(int from, int characters) {
        int at = from;
        for (int i = 0; i < characters && at < source.length(); i++) {
            at += widthAt(source, at);
        }
        return at;
    }

    private static int widthAt(String source, int at) {
        if (source.charAt(at) != '\\' || at + 1 == source.length()) {
            return 1;
        }
        if (source.charAt(at + 1) == 'u'
                && at + HEX_ESCAPE <= source.length()
                && source.substring(at + 2, at + HEX_ESCAPE).chars().allMatch(HexFormat::isHexDigit)) {
            return HEX_ESCAPE;
        }
        return NAMES.indexOf(source.charAt(at + 1)) < 0 ? 1 : 2;
    }
}
