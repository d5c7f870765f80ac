package io.gokafka.broker.feature.management.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Header;
import io.gokafka.api.record.Murmur2;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reading, searching and writing records. */
final class RecordCalls {
    private static final int MOST_PARTITIONS = 1000;
    private static final String NEWEST = "newest";

    private record Written(int partition, long offset) {}

    private RecordCalls() {}

    static Object read(Call call) {
        Fields fields =
                call.fields().only("partition", "from", "cursor", "search", "regex", "in", "committed", "limit");
        call.needs(Right.topic(Operation.READ, call.name()));
        Predicate<Record> filter = call.compute(() -> RecordFilter.of(fields));
        Metadata.Topic topic = call.topic(call.name());
        int limit = fields.integer("limit", 1, 200).orElse(50);
        String from = fields.text("from").orElse("start").strip();
        Optional<String> cursor = fields.text("cursor");
        SortedMap<Integer, Long> next = cursor.isPresent()
                ? call.compute(() -> parse(cursor.get(), topic))
                : begin(call, chosen(fields, topic), from, limit);
        return new Scan(call, filter, limit, cursor.isEmpty() && from.equals(NEWEST), next).run();
    }

    private static List<TopicPartition> chosen(Fields fields, Metadata.Topic topic) {
        List<TopicPartition> all = Positions.partitions(topic);
        Optional<Integer> one = fields.integer("partition", 0, all.size() - 1);
        if (one.isEmpty() && all.size() > MOST_PARTITIONS) {
            throw Fields.invalid("up to " + MOST_PARTITIONS + " partitions are read together, and this topic has "
                    + all.size() + ": choose one");
        }
        return one.map(number -> List.of(all.get(number))).orElse(all);
    }

    private static SortedMap<Integer, Long> begin(Call call, List<TopicPartition> partitions, String from, int limit) {
        List<Long> offsets = Call.each(partitions, where -> first(call, where, from, limit, partitions.size() == 1));
        SortedMap<Integer, Long> next = new TreeMap<>();
        for (int i = 0; i < partitions.size(); i++) {
            next.put(partitions.get(i).partition(), offsets.get(i));
        }
        return next;
    }

    /** One offset for several partitions counts as far as each has it. */
    private static long first(Call call, TopicPartition where, String from, int limit, boolean isAlone) {
        if (!from.equals(NEWEST) && !from.matches("\\d{1,18}")) {
            return Positions.find(call, where, Positions.parse(from, "start, end, newest, an offset from 0"));
        }
        long start = Positions.find(call, where, Positions.START);
        long end = Math.max(start, Positions.find(call, where, Positions.END));
        long wanted = from.equals(NEWEST) ? Math.max(start, end - limit) : Long.parseLong(from);
        if (isAlone && (wanted < start || wanted > end)) {
            throw new RequestException(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    where + " has no offset " + wanted + "; choose one from " + start + " to " + end);
        }
        return Math.clamp(wanted, start, end);
    }

    private static SortedMap<Integer, Long> parse(String cursor, Metadata.Topic topic) {
        SortedMap<Integer, Long> next = new TreeMap<>();
        for (String place : cursor.split(",", MOST_PARTITIONS)) {
            String[] parts = place.split(":", 2);
            if (!place.matches("\\d{1,9}:\\d{1,18}")
                    || Integer.parseInt(parts[0]) >= topic.partitions().size()) {
                throw Fields.invalid("the cursor is not one of this topic; begin again without it");
            }
            next.put(Integer.parseInt(parts[0]), Long.parseLong(parts[1]));
        }
        return next;
    }

    /** A key goes to the partition that Kafka's Java client would choose. */
    static Object write(Call call) {
        Fields fields = call.fields().only("partition", "key", "value", "headers");
        if (!fields.values().containsKey("value")) {
            throw Fields.invalid("'value' is missing; for a tombstone it is null");
        }
        Metadata.Topic topic = call.topic(call.name());
        int count = topic.partitions().size();
        long now = call.backend().clock().millis();
        byte[] key = bytes(fields, "key");
        int partition = fields.integer("partition", 0, count - 1)
                .orElse(key == null ? Math.floorMod(now, count) : Murmur2.partition(key, count));
        RecordBatch batch = call.compute(() -> RecordBatchBuilder.single(
                now,
                key,
                bytes(fields, "value"),
                fields.objects("headers").stream()
                        .map(header -> new Header(header.required("name"), bytes(header, "value")))
                        .toList()));
        return new Written(
                partition,
                call.ask(new Produce(
                                topic.name(),
                                Optional.of(topic.id()),
                                partition,
                                Acks.ALL,
                                batch,
                                Duration.ofSeconds(10),
                                Optional.empty()))
                        .baseOffset());
    }

    private static byte @Nullable [] bytes(Fields fields, String name) {
        return fields.exact(name).map(text -> text.getBytes(UTF_8)).orElse(null);
    }
}
