package io.gokafka.cli.command.groups;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.admin.GroupReset;
import io.gokafka.cli.error.CliException;
import io.gokafka.common.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file of {@code TOPIC,PARTITION,OFFSET} lines, as Kafka's tool exports them. Semicolons and whitespace, which rpk uses, also separate
 * fields.
 */
final class OffsetsFile {
    private static final Pattern LINE = Pattern.compile("([\\w.-]++)[,;\\s]++(\\d{1,9})[,;\\s]++(\\d{1,18})");
    private static final Pattern SKIPPED = Pattern.compile("(?i)|#.*|topic\\W+partition\\W+offset");

    private OffsetsFile() {}

    /** Throws {@link CliException} with the number of an invalid line. */
    static Map<TopicPartition, Long> read(Path file) throws IOException {
        Map<TopicPartition, Long> offsets = new TreeMap<>();
        List<String> lines = TextFiles.readLines(file);
        for (int number = 1; number <= lines.size(); number++) {
            String text = lines.get(number - 1).replace("\"", "").strip();
            if (SKIPPED.matcher(text).matches()) {
                continue;
            }
            Matcher fields = LINE.matcher(text);
            if (!fields.matches()) {
                throw CliException.usage("line " + number + " of " + file
                        + " must have the form TOPIC,PARTITION,OFFSET, such as orders,0,1200; nothing was changed");
            }
            TopicPartition where = new TopicPartition(fields.group(1), Integer.parseInt(fields.group(2)));
            if (offsets.put(where, Long.parseLong(fields.group(3))) != null) {
                throw CliException.usage("line " + number + " of " + file + " is a duplicate entry for " + where
                        + "; nothing was changed");
            }
        }
        return offsets;
    }

    static String line(GroupReset.Move move) {
        return move.partition().topic() + "," + move.partition().partition() + "," + move.after();
    }
}
