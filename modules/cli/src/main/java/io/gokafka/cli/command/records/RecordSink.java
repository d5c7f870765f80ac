package io.gokafka.cli.command.records;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Record;
import io.gokafka.cli.io.Output;
import io.gokafka.cli.io.Terminal;
import io.gokafka.cli.schema.DecodedText;
import io.gokafka.cli.schema.RecordDecoder;
import io.gokafka.cli.text.Progress;
import io.gokafka.cli.text.RecordJson;
import io.gokafka.cli.text.RecordTemplate;
import io.gokafka.client.ConsumerRecord;
import java.util.function.LongSupplier;

/** Prints consumed records up to a limit, and reports progress. Not thread-safe. */
final class RecordSink {
    /** Formats a record. */
    private interface Form {
        void write(TopicPartition partition, Record record, Output out);
    }

    private final Output out;
    private final long limit;
    private final Form form;
    private final Progress progress;
    private final boolean showProgress;
    private long records;
    private long bytes;

    private RecordSink(Terminal terminal, long limit, Form form) {
        this.limit = limit;
        this.form = form;
        out = terminal.out();
        progress = new Progress(terminal.err(), Terminal.errorIsTerminal(), System::nanoTime);
        showProgress = !Terminal.outputIsTerminal(); // on a terminal, the records themselves show the progress
    }

    static RecordSink text(Terminal terminal, long limit, RecordTemplate template) {
        return new RecordSink(terminal, limit, template::write);
    }

    static RecordSink json(Terminal terminal, long limit) {
        return new RecordSink(terminal, limit, new RecordJson()::write);
    }

    static RecordSink decodedText(Terminal terminal, long limit, RecordTemplate template, RecordDecoder decoder) {
        DecodedText decoded = new DecodedText(decoder, terminal.err());
        return new RecordSink(
                terminal,
                limit,
                (partition, record, out) -> template.write(partition, decoded.of(partition, record), out));
    }

    static RecordSink decodedJson(Terminal terminal, long limit, RecordDecoder decoder) {
        return new RecordSink(terminal, limit, new RecordJson(decoder::key, decoder::value)::write);
    }

    boolean isFull() {
        return records >= limit;
    }

    /** How many more records may be printed. */
    long room() {
        return limit - records;
    }

    boolean isEmpty() {
        return records == 0;
    }

    void write(ConsumerRecord record) {
        form.write(record.topicPartition(), record.record(), out);
        byte[] value = record.value();
        records++;
        bytes += value == null ? 0 : value.length;
        if (showProgress) {
            progress.update(records, bytes);
        }
    }

    void flush() {
        out.flush();
    }

    void end() {
        progress.end();
    }

    /** Adds a time estimate to the progress, based on the number of records left. */
    void estimateBy(LongSupplier left) {
        progress.estimateBy(() -> (double) records / Math.min(limit, records + left.getAsLong()));
    }
}
