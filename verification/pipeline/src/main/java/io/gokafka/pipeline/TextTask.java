package io.gokafka.pipeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/** Writes one partition of a {@link Text}, each line when its timestamp has come. Only Connect's offsets tell it where to go on. */
public final class TextTask extends SourceTask {
    static final String PARTITION = "text.partition";

    private static final String LINE = "line";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final int MAX_RECORDS = 2_000;

    private Text text = new Text(0, 0, 1, 0);
    private int partition;
    private long next;

    @Override
    public String version() {
        return TextConnector.VERSION;
    }

    @Override
    public void start(Map<String, String> settings) {
        text = Text.of(settings);
        partition = Math.toIntExact(Text.number(settings, PARTITION));
        Map<String, Object> offset = context.offsetStorageReader().offset(Map.of(PARTITION, partition));
        next = offset != null && offset.get(LINE) instanceof Number last ? last.longValue() + 1 : 0;
    }

    /** Connect writes the records of one call in one transaction. */
    @Override
    public List<SourceRecord> poll() throws InterruptedException {
        Thread.sleep(POLL_INTERVAL);
        long due = text.linesUntil(System.currentTimeMillis());
        List<SourceRecord> records = new ArrayList<>();
        for (; next < due && records.size() < MAX_RECORDS; next++) {
            Text.Line line = text.line(partition, next);
            records.add(record(Topics.LINES, line, line.text()));
            if (line.isTagged()) {
                records.add(record(Topics.TAGS, line, line.tag()));
            }
        }
        return records;
    }

    private SourceRecord record(String topic, Text.Line line, String value) {
        return new SourceRecord(
                Map.of(PARTITION, partition),
                Map.of(LINE, line.number()),
                topic,
                partition,
                Schema.STRING_SCHEMA,
                line.author(),
                Schema.STRING_SCHEMA,
                value,
                line.timestamp());
    }

    @Override
    public void stop() {
        // A poll ends by itself.
    }
}
