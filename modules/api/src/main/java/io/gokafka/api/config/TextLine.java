package io.gokafka.api.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.stability.Internal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A line of a small text file that a person has saved, such as a file of settings. Immutable.
 *
 * @param number the line's number, from 1
 * @param text the line without its end
 * @param isLatin1 whether the line's bytes are not UTF-8, so that {@code text} is only a guess: one character of ISO 8859-1 for each byte
 */
@Internal
public record TextLine(int number, String text, boolean isLatin1) {
    private static final int MAX_BYTES = 16 << 20;

    /**
     * Reads a file in UTF-8, or in UTF-16 with a byte order mark. A byte order mark is dropped. Lines end with LF, CR LF or CR. Each line
     * is decoded alone, so a comment in another encoding does not spoil the other lines.
     *
     * @throws IOException when the file cannot be read, or is larger than 16 MiB
     */
    public static List<TextLine> readAll(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_BYTES + 1);
        }
        if (bytes.length > MAX_BYTES) {
            throw new IOException("the file is larger than " + (MAX_BYTES >> 20) + " MiB");
        }
        List<TextLine> lines = new ArrayList<>();
        undecoded(bytes).lines().forEach(line -> lines.add(decode(lines.size() + 1, line)));
        return List.copyOf(lines);
    }

    /** The file's UTF-8 without a byte order mark, with one character for each byte. */
    private static String undecoded(byte[] bytes) {
        String all = new String(bytes, ISO_8859_1);
        if (all.startsWith("\u00ff\u00fe") || all.startsWith("\u00fe\u00ff")) {
            return new String(new String(bytes, UTF_16).getBytes(UTF_8), ISO_8859_1);
        }
        return all.startsWith("\u00ef\u00bb\u00bf") ? all.substring(3) : all;
    }

    private static TextLine decode(int number, String undecoded) {
        try {
            ByteBuffer bytes = ByteBuffer.wrap(undecoded.getBytes(ISO_8859_1));
            return new TextLine(number, UTF_8.newDecoder().decode(bytes).toString(), false);
        } catch (CharacterCodingException e) {
            return new TextLine(number, undecoded, true);
        }
    }
}
