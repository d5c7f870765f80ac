package io.gokafka.cli.command;

import io.gokafka.cli.io.RecordLines;
import io.gokafka.cli.io.Terminal;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Progress;
import io.gokafka.client.Producer;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes a record for each line of a file or of standard input, and tells the user how far it is and what came of it. */
final class LineProducer {
    private final LineOptions options;
    private final OutputOptions output;
    private final RecordMaker maker;
    private final Invocation invocation;
    private final Terminal terminal;
    private final boolean typed;

    LineProducer(LineOptions options, OutputOptions output, RecordMaker maker, Invocation invocation) {
        this.options = options;
        this.output = output;
        this.maker = maker;
        this.invocation = invocation;
        terminal = invocation.terminal();
        typed = !options.hasFile() && terminal.source() == Terminal.Source.KEYBOARD;
    }

    /**
     * Writes all of them.
     *
     * @param key that of each record, unless the lines have keys
     */
    void run(Producer producer, byte @Nullable [] key) throws IOException {
        if (typed) {
            greet();
        }
        Progress progress = typed
                ? Progress.silent(terminal.err(), System::nanoTime)
                : new Progress(terminal.err(), Terminal.errorIsScreen(), System::nanoTime);
        Deliveries deliveries = new Deliveries(producer, progress);
        invocation.stop().onStop(() -> tell("stopped; " + deliveries.outcome()), Duration.ZERO);
        boolean returns;
        try (InputStream in = options.stream(terminal)) {
            progress.estimateBy(() -> options.partRead(in));
            RecordLines lines = options.open(in);
            send(lines, key, deliveries);
            returns = lines.isOneLineWithReturns();
        }
        deliveries.end();
        if (returns) {
            tell("the input has no line ends but carriage returns, so that it was written as one record; if each line"
                    + " is one, convert it first: tr '\\r' '\\n'");
        }
        if (deliveries.records() == 0) {
            whyNothing().ifPresent(why -> tell("no record was written: " + why));
        }
        summarise(deliveries, progress.elapsed());
    }

    private void send(RecordLines lines, byte @Nullable [] key, Deliveries deliveries) {
        try {
            // Before the next line is waited for: it may never come, and nobody would be told of a failure.
            while (!deliveries.failed()) {
                var line = lines.next();
                if (line == null) {
                    break;
                }
                deliveries.send(maker.make(options.hasKeys() ? line.key() : key, line.value()), line.number());
            }
        } catch (RuntimeException e) {
            throw deliveries.cutShort(e, lines.number());
        }
    }

    private void greet() {
        TargetOptions.Target target = maker.target();
        String where = target.partition().isPresent()
                ? "partition " + target.partition().getAsInt() + " of " + target.topic()
                : target.topic();
        terminal.err()
                .println("reading records for " + where + " from standard input, one a line; end with Ctrl-D"
                        + target.doubt().map(doubt -> "\n(" + doubt + ")").orElse(""));
    }

    private Optional<String> whyNothing() {
        if (options.hasFile()) {
            return Optional.empty();
        }
        return maker.target()
                .doubt()
                .or(() -> Optional.of("standard input is /dev/null; docker exec and kubectl exec need -i")
                        .filter(_ -> terminal.source() == Terminal.Source.NOTHING));
    }

    private void tell(String message) {
        terminal.err().println("gokafka: " + message);
    }

    private void summarise(Deliveries deliveries, Duration time) {
        String topic = maker.target().topic();
        String text = Amounts.plural(deliveries.records(), "record") + " to " + topic + ", "
                + Amounts.bytes(deliveries.bytes()) + " in " + Amounts.seconds(time) + ", "
                + Amounts.rate(deliveries.bytes(), time);
        output.showLine(
                invocation.out(),
                text,
                json -> json.object()
                        .field("topic", topic)
                        .field("records", deliveries.records())
                        .field("bytes", deliveries.bytes())
                        .name("seconds")
                        .value(time.toMillis() / 1e3)
                        .endObject());
    }
}
