package io.gokafka.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file of the console.
 *
 * @param type its content type
 * @param content its bytes
 */
public record ConsoleFile(String type, byte[] content) {
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");

    /** No path of this form can lead out of the folder. */
    private static final Pattern PATH = Pattern.compile("(?:/[a-z-]+){1,2}(?:\\.[a-z]+)?\\.(html|css|js|svg)");

    /** The file at the path of a request, if there is one. Safe for use by several threads. */
    public static Optional<ConsoleFile> at(String path) {
        Matcher name = PATH.matcher(path.equals("/") ? "/index.html" : path);
        if (!name.matches()) {
            return Optional.empty();
        }
        try (InputStream in = ConsoleFile.class.getResourceAsStream("web" + name.group())) {
            return in == null
                    ? Optional.empty()
                    : Optional.of(new ConsoleFile(TYPES.get(name.group(1)) + "; charset=utf-8", in.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
