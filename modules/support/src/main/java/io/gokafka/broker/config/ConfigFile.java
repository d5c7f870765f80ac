package io.gokafka.broker.config;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ValueMistakes;
import io.gokafka.common.file.FileErrors;
import io.gokafka.common.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads a file of {@code key=value} lines in UTF-8. Lines that begin with {@code #} or {@code !} are comments. A value is everything after
 * the first {@code =}, with surrounding whitespace removed. There are no quotes, escapes or trailing comments.
 */
final class ConfigFile {
    private static final long LARGEST = 1 << 20;

    /** A placeholder for the file's directory, so that a directory with a configuration and its certificates can be copied anywhere. */
    private static final String FOLDER = "${config-dir}";

    /** A placeholder for the name of this machine or container, so that one file can serve many containers. */
    private static final String HOST_NAME = "${hostname}";

    private final Path file;
    private final Map<String, LoadedConfig.Entry> entries = new LinkedHashMap<>();

    private ConfigFile(Path file) {
        this.file = file;
    }

    /**
     * Reads a file.
     *
     * @throws ConfigException with the file and the line
     */
    static Map<String, LoadedConfig.Entry> read(Path file) {
        ConfigFile reader = new ConfigFile(file);
        List<String> lines = lines(file);
        for (int i = 0; i < lines.size(); i++) {
            if (!isComment(lines.get(i))) {
                reader.accept(i + 1, lines.get(i));
            }
        }
        return reader.entries;
    }

    /** Whether a line sets nothing. */
    static boolean isComment(String line) {
        String text = line.strip();
        return text.isEmpty() || text.startsWith("#") || text.startsWith("!");
    }

    private void accept(int number, String text) {
        String line = ValueMistakes.withBareKey(text).strip();
        if (line.contains("\0")) {
            throw new ConfigException(at(number) + " is not valid UTF-8; save the file as UTF-8");
        }
        int equals = line.indexOf('=');
        if (equals <= 0) {
            throw new ConfigException(
                    at(number) + ": '" + line + "' is not a setting; use key=value, or start a comment with #");
        }
        String key = line.substring(0, equals).strip();
        String folder = String.valueOf(file.toAbsolutePath().normalize().getParent());
        String value = line.substring(equals + 1).strip().replace(FOLDER, folder);
        if (value.contains(HOST_NAME)) {
            value = value.replace(HOST_NAME, hostName(number));
        }
        LoadedConfig.Entry entry = new LoadedConfig.Entry(value, at(number));
        LoadedConfig.Entry earlier = entries.putIfAbsent(key, entry);
        if (earlier != null) {
            throw new ConfigException("setting '" + key + "' is set twice, on " + earlier.origin() + " and line "
                    + number + "; remove one");
        }
    }

    private String hostName(int line) {
        try {
            return ThisHost.name();
        } catch (ConfigException e) {
            throw new ConfigException(
                    at(line) + ": " + e.getMessage() + "; use the actual name instead of " + HOST_NAME);
        }
    }

    private String at(int line) {
        return "line " + line + " of " + file;
    }

    private static List<String> lines(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new ConfigException(
                    "configuration file " + file.toAbsolutePath() + " does not exist or is not a file");
        }
        try {
            if (Files.size(file) > LARGEST) {
                throw new ConfigException(
                        "configuration file " + file + " is larger than 1 MiB; check that it is the right file");
            }
            return TextFiles.readLines(file);
        } catch (IOException e) {
            throw new ConfigException("cannot read configuration file " + file + ": " + FileErrors.explain(e));
        }
    }
}
