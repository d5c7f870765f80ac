package io.gokafka.cli.command.storage;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Compression;
import io.gokafka.api.record.ControlBatch;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.LogStart;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.broker.offline.LogName;
import io.gokafka.cli.io.Output;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Json;
import io.gokafka.cli.text.RecordJson;
import io.gokafka.cli.text.RecordTemplate;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Prints a log's batches, one per line, and optionally their records. Not thread-safe. */
final class BatchSink {
    private final Output out;
    private final LogName name;
    private final TopicPartition partition;
    private final boolean json;
    private final boolean records;
    private final RecordTemplate template;

    private final RecordJson recordJson = new RecordJson();

    BatchSink(Output out, LogName name, boolean json, boolean records, RecordTemplate template) {
        this.out = out;
        this.name = name;
        this.partition = name.partition().orElse(new TopicPartition(name.log().value(), 0));
        this.json = json;
        this.records = records;
        this.template = template;
    }

    /** Prints the log's summary, which precedes its batches. */
    void log(LogReport.Content content) {
        if (json) {
            out.line(Json.of(LogJson.of(new LogReport(name, Optional.of(content), Optional.empty()))));
        } else {
            out.text(LogViews.summary(name, content));
        }
    }

    /** @param index -1 when unknown */
    void batch(long index, RecordBatch batch) {
        if (json) {
            out.line(Json.of(json(index, batch)));
        } else {
            out.line(text(index, batch));
        }
        if (records && !batch.isControl()) {
            records(batch);
        }
    }

    private void records(RecordBatch batch) {
        List<Record> decoded;
        try {
            decoded = batch.records();
        } catch (InvalidBatchException e) {
            problem(String.valueOf(e.getMessage()));
            return;
        }
        for (Record stored : decoded) {
            Record record = name.hides(stored)
                    ? new Record(stored.offset(), stored.timestamp(), stored.key(), null, stored.headers())
                    : stored;
            if (json) {
                recordJson.write(partition, record, out);
            } else {
                out.text("  ");
                template.write(partition, record, out);
            }
        }
    }

    void problem(String what) {
        if (json) {
            out.line(Json.of(Map.of("problem", what)));
        } else {
            out.line("  " + what);
        }
    }

    private static String text(long index, RecordBatch batch) {
        StringBuilder line = new StringBuilder("index " + (index < 0 ? "?" : index) + "  offsets "
                + LogViews.offsets(batch.baseOffset(), batch.nextOffset()) + "  term " + batch.leaderEpoch() + "  "
                + type(batch) + "  " + Amounts.plural(batch.recordCount(), "record") + "  " + batch.sizeInBytes()
                + " bytes  " + Instant.ofEpochMilli(batch.maxTimestamp())
                + (batch.isLogAppendTime() ? " (append time)" : ""));
        if (batch.producerId() != RecordBatch.NO_PRODUCER_ID) {
            line.append("  producer ").append(batch.producerId());
            line.append(" epoch ").append(batch.producerEpoch());
            line.append(" sequence ").append(batch.baseSequence()).append('-').append(batch.lastSequence());
        }
        if (batch.isTransactional()) {
            line.append("  transactional");
        }
        if (batch.isHole()) {
            line.append("  compacted, ").append(batch.entries()).append(batch.entries() == 1 ? " entry" : " entries");
        }
        line.append("  ").append(codec(batch)).append("  crc ").append(crc(batch));
        return line.append(batch.crcMatches() ? "" : " MISMATCH").toString();
    }

    private record BatchJson(
            long index,
            long baseOffset,
            long nextOffset,
            long entries,
            long term,
            String type,
            long records,
            long bytes,
            long baseTimestamp,
            long maxTimestamp,
            String timestampType,
            long producerId,
            int producerEpoch,
            int baseSequence,
            int lastSequence,
            boolean transactional,
            String compression,
            String crc,
            boolean crcMatches) {}

    private static BatchJson json(long index, RecordBatch batch) {
        return new BatchJson(
                index,
                batch.baseOffset(),
                batch.nextOffset(),
                batch.entries(),
                batch.leaderEpoch(),
                type(batch),
                batch.recordCount(),
                batch.sizeInBytes(),
                batch.baseTimestamp(),
                batch.maxTimestamp(),
                batch.isLogAppendTime() ? "append" : "create",
                batch.producerId(),
                batch.producerEpoch(),
                batch.baseSequence(),
                batch.lastSequence(),
                batch.isTransactional(),
                codec(batch),
                crc(batch),
                batch.crcMatches());
    }

    private static String crc(RecordBatch batch) {
        return String.format(Locale.ROOT, "%08x", batch.crc());
    }

    private static String codec(RecordBatch batch) {
        try {
            Compression compression = batch.compression();
            return compression.name().toLowerCase(Locale.ROOT);
        } catch (InvalidBatchException e) {
            return "unknown";
        }
    }

    /** The batch's kind: {@code data}, {@code hole}, or the name of a control batch's type. */
    private static String type(RecordBatch batch) {
        if (batch.isHole()) {
            return "hole";
        }
        if (!batch.isControl()) {
            return "data";
        }
        try {
            String type = ControlBatch.of(batch).type().name().toLowerCase(Locale.ROOT);
            return LogStart.of(batch).map(start -> type + " " + start.offset()).orElse(type);
        } catch (InvalidBatchException e) {
            return "control";
        }
    }
}
