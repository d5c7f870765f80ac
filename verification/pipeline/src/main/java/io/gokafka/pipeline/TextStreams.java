package io.gokafka.pipeline;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.kstream.TimeWindows;

/** A word count, a windowed count and a join, with their state in RocksDB. Each key's output depends on the input alone. */
public final class TextStreams {
    /** A fault may hold up one side of the join. No record may be dropped as late for that. */
    private static final Duration JOIN_GRACE = Duration.ofDays(1);

    private TextStreams() {}

    /** Runs until SIGTERM. The argument names a file with the settings of Streams. */
    public static void main(String[] args) throws IOException {
        Properties settings = new Properties();
        try (Reader file = Files.newBufferedReader(Path.of(args[0]))) {
            settings.load(file);
        }
        settings.setProperty(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
        settings.setProperty(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class.getName());
        settings.setProperty(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class.getName());
        // A cache would leave out counts, depending on when it is flushed.
        settings.setProperty(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, "0");

        KafkaStreams streams = new KafkaStreams(topology(), settings);
        streams.setUncaughtExceptionHandler(_ -> StreamThreadExceptionResponse.REPLACE_THREAD);
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }

    private static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> lines = builder.stream(Topics.LINES);
        lines.flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((_, word) -> word, Grouped.as("words"))
                .count(Materialized.as("words"))
                .toStream()
                .mapValues(count -> Long.toString(count))
                .to(Topics.WORD_COUNTS);
        lines.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Topics.WINDOW))
                .count(Materialized.as("windows"))
                .toStream()
                .map((author, count) ->
                        KeyValue.pair(author.key() + "@" + author.window().start(), count.toString()))
                .to(Topics.WINDOW_COUNTS);
        lines.join(
                        builder.<String, String>stream(Topics.TAGS),
                        (line, tag) -> tag + " " + line,
                        JoinWindows.ofTimeDifferenceAndGrace(Duration.ZERO, JOIN_GRACE),
                        StreamJoined.as("tagged"))
                .to(Topics.TAGGED_LINES);
        return builder.build();
    }
}
