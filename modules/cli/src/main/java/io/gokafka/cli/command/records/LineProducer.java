package io.gokafka.cli.command.records;

import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.command.shared.TargetOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.io.RecordLines;
import io.gokafka.cli.io.Terminal;
import io.gokafka.cli.schema.PartEncoder;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.JsonRecord;
import io.gokafka.cli.text.Progress;
import io.gokafka.client.Producer;
import io.gokafka.client.ProducerRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ValueRange;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Produces a record for each line of a file or of standard input, and reports the progress and the outcome. */
final class LineProducer {
    private static final String NOTHING_WRITTEN = "; nothing was written";
    private static final Pattern OUTPUT_OF_CONSUME =
            Pattern.compile("\\{\"topic\":\"[^\"]+\",\"partition\":\\d+,\"offset\":\\d+,\"timestamp\":");

    /** As seconds, these are the years 1973 to 5138. As milliseconds, they end in 1973. */
    private static final ValueRange LIKELY_SECONDS = ValueRange.of(100_000_000L, 100_000_000_000L);

    private final LineOptions options;
    private final OutputOptions output;
    private final RecordFactory maker;
    private final Invocation invocation;
    private final Terminal terminal;
    private final boolean typed;
    private final byte @Nullable [] key;

    /** A file is read twice, but each note is printed once. */
    private final Set<String> told = new HashSet<>();

    private boolean hasCheckedFormat;
    private boolean hasWarnedOfSeconds;

    /**
     * Creates a producer for one input.
     *
     * @param key the key of every record, unless the lines have their own
     */
    LineProducer(
            LineOptions options,
            OutputOptions output,
            RecordFactory maker,
            byte @Nullable [] key,
            Invocation invocation) {
        this.key = key;
        this.options = options;
        this.output = output;
        this.maker = maker;
        this.invocation = invocation;
        terminal = invocation.terminal();
        typed = !options.hasFile() && terminal.source() == Terminal.Source.KEYBOARD;
    }

    /** Reads a small file once without producing, so that errors are found before any record is written. */
    void checkFile() throws IOException {
        if (!options.canBeCheckedFirst()) {
            return;
        }
        try (InputStream in = options.stream(terminal)) {
            RecordLines lines = options.open(in, false, this::note);
            for (var line = lines.next(); line != null; line = lines.next()) {
                if (isRecord(line)) {
                    var _ = record(line);
                }
            }
        } catch (CliException e) {
            String message = String.valueOf(e.getMessage());
            throw message.endsWith(NOTHING_WRITTEN) ? e : CliException.of(e.exitCode(), message + NOTHING_WRITTEN, e);
        }
    }

    /** Produces all records. */
    void run(Producer producer) throws IOException {
        if (typed) {
            greet();
        }
        Progress progress = typed
                ? Progress.silent(terminal.err(), System::nanoTime)
                : new Progress(terminal.err(), Terminal.errorIsTerminal(), System::nanoTime);
        Deliveries deliveries = new Deliveries(producer, progress);
        invocation.stop().onStop(() -> tell("stopped; " + deliveries.outcome()), Duration.ZERO);
        try (InputStream in = options.stream(terminal)) {
            progress.estimateBy(() -> options.partRead(in));
            send(options.open(in, typed, this::note), deliveries);
        }
        deliveries.end();
        if (deliveries.records() == 0) {
            whyNoRecords().ifPresent(why -> tell("no records were written: " + why));
        }
        summarize(deliveries, progress.elapsed());
    }

    private void send(RecordLines lines, Deliveries deliveries) {
        try {
            // Check before waiting for the next line, which may never come, so that a failure is always reported.
            while (!deliveries.failed()) {
                var line = lines.next();
                if (line == null) {
                    break;
                }
                if (isRecord(line)) {
                    deliveries.send(record(line), line.number());
                }
            }
        } catch (RuntimeException e) {
            throw deliveries.abortWith(e, lines.number());
        }
    }

    private boolean isRecord(RecordLines.Line line) {
        boolean isJson = options.isJson() || (maker.values().hasSchema() && !options.hasKeys());
        return !(isJson || options.isTombstone()) || line.value().length > 0;
    }

    private ProducerRecord record(RecordLines.Line line) {
        try {
            return encoded(line);
        } catch (PartEncoder.Mismatch e) {
            throw CliException.failed("line " + line.number() + " of " + options.source() + ": " + e.getMessage(), e);
        }
    }

    private ProducerRecord encoded(RecordLines.Line line) {
        if (options.isTombstone()) {
            return maker.make(line.value(), null);
        }
        if (!options.isJson()) {
            noteOutputOfConsume(line);
            return maker.make(options.hasKeys() ? line.key() : key, line.value());
        }
        try {
            JsonRecord parsed = JsonRecord.parse(
                    line.value(), maker.keys().hasSchema(), maker.values().hasSchema());
            noteSeconds(line, parsed.timestamp().orElse(0));
            return maker.make(parsed, options.keepsPartitions());
        } catch (IllegalArgumentException e) {
            throw CliException.failed(
                    "line " + line.number() + " of " + options.source() + " is not a valid record for --input json: "
                            + e.getMessage(),
                    e);
        }
    }

    private void noteOutputOfConsume(RecordLines.Line line) {
        if (hasCheckedFormat) {
            return;
        }
        hasCheckedFormat = true;
        String beginning = new String(line.value(), 0, Math.min(line.value().length, 400), StandardCharsets.UTF_8);
        if (options.isInputDefault() && OUTPUT_OF_CONSUME.matcher(beginning).lookingAt()) {
            note(
                    options.source()
                            + " looks like the output of 'consume --output json', but each line will be written as a plain value; use --input json to restore the records, or --input text to silence this note");
        }
    }

    private void noteSeconds(RecordLines.Line line, long timestamp) {
        if (!hasWarnedOfSeconds && LIKELY_SECONDS.isValidValue(timestamp)) {
            hasWarnedOfSeconds = true;
            tell("warning: timestamp " + timestamp + " on line " + line.number()
                    + " looks like seconds. Timestamps are in milliseconds, so the record is dated "
                    + LocalDate.ofInstant(Instant.ofEpochMilli(timestamp), ZoneOffset.UTC)
                    + " and retention may delete it immediately; multiply the timestamps by 1000");
        }
    }

    private void note(String message) {
        if (told.add(message)) {
            tell(message);
        }
    }

    private void greet() {
        TargetOptions.Target target = maker.target();
        String where = target.partition().isPresent()
                ? "partition " + target.partition().getAsInt() + " of " + target.topic()
                : target.topic();
        terminal.err()
                .println("reading " + (options.isTombstone() ? "tombstone keys" : "records") + " for " + where
                        + " from standard input, one per line; press Ctrl-D to finish"
                        + target.hint().map(hint -> "\n(" + hint + ")").orElse(""));
    }

    private Optional<String> whyNoRecords() {
        if (options.hasFile()) {
            return Optional.empty();
        }
        return maker.target()
                .hint()
                .or(() -> Optional.of("standard input is /dev/null; docker exec and kubectl exec need -i")
                        .filter(_ -> terminal.source() == Terminal.Source.NOTHING));
    }

    private void tell(String message) {
        terminal.err().println("gokafka: " + message);
    }

    private void summarize(Deliveries deliveries, Duration time) {
        String topic = maker.target().topic();
        String text = Amounts.plural(deliveries.records(), "record") + " to " + topic + ", "
                + Amounts.bytes(deliveries.bytes()) + " in " + Amounts.seconds(time) + ", "
                + Amounts.rate(deliveries.bytes(), time);
        output.showLine(
                invocation.out(),
                text,
                () -> new SummaryJson(topic, deliveries.records(), deliveries.bytes(), time.toMillis() / 1e3));
    }

    private record SummaryJson(String topic, long records, long bytes, double seconds) {}
}
