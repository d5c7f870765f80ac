package io.gokafka.cli.schema;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Record;
import io.gokafka.cli.text.Decoding;
import io.gokafka.common.text.TerminalText;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces keys and values with their decoded form, for text output. Reports the first failure for each schema ID and format. Not
 * thread-safe.
 */
public final class DecodedText {
    private static final int MAX_NOTES = 20;

    private final RecordDecoder decoder;
    private final PrintStream err;
    private final Set<String> reported = new HashSet<>();

    /** Failures are reported to {@code err}. */
    public DecodedText(RecordDecoder decoder, PrintStream err) {
        this.decoder = decoder;
        this.err = err;
    }

    /** The record with its key and value decoded. */
    public Record of(TopicPartition partition, Record record) {
        return new Record(
                record.offset(),
                record.timestamp(),
                text("key", record.key(), decoder.key(record), partition, record.offset()),
                text("value", record.value(), decoder.value(record), partition, record.offset()),
                record.headers());
    }

    private byte @Nullable [] text(
            String part, byte @Nullable [] bytes, Decoding decoding, TopicPartition partition, long offset) {
        Optional<String> decoded = decoding.text();
        if (decoded.isPresent()) {
            return decoded.get().getBytes(StandardCharsets.UTF_8);
        }
        Optional<String> problem = decoding.problem();
        String cause =
                decoding instanceof Decoding.Failed failed ? failed.schema().toString() : part;
        if (problem.isPresent() && reported.size() < MAX_NOTES && reported.add(cause)) {
            err.println("gokafka: the " + part + " of " + partition + "@" + offset + " is printed as raw bytes: "
                    + TerminalText.printable(problem.get()) + "; --output json shows the reason for each record, and --"
                    + part
                    + "-format selects another format");
        }
        return bytes;
    }
}
