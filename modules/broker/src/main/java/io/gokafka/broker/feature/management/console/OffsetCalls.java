package io.gokafka.broker.feature.management.console;

import io.gokafka.api.ConsumerLag;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The offsets of a group, as they are now. A reset is two calls, so that exactly what the preview has shown is set. */
final class OffsetCalls {
    private static final int MOST_PARTITIONS = 10_000;

    private record Row(
            String topic,
            int partition,
            Optional<Long> offset,
            Optional<Long> end,
            Optional<Long> lag,
            Optional<String> clientId) {}

    private record Change(String topic, int partition, Optional<Long> before, long offset) {}

    private record Preview(int members, List<Change> offsets) {}

    private OffsetCalls() {}

    static Object list(Call call) {
        Map<TopicPartition, String> readers = new HashMap<>();
        GroupCalls.group(call)
                .members()
                .forEach(member -> member.assigned().forEach(each -> readers.put(each, member.clientId())));
        Map<TopicPartition, Long> committed = committed(call);
        Page<TopicPartition> page = call.page(
                Stream.concat(committed.keySet().stream(), readers.keySet().stream())
                        .distinct()
                        .sorted(),
                TopicPartition::topic);
        return page.with(Call.each(page.items(), where -> {
            Optional<Long> offset = Optional.ofNullable(committed.get(where));
            Optional<Long> end = find(call, where, Positions.END);
            return new Row(
                    where.topic(),
                    where.partition(),
                    offset,
                    end,
                    offset.flatMap(at -> end.flatMap(last -> lag(call, where, at, last))),
                    Optional.ofNullable(readers.get(where)));
        }));
    }

    private static Optional<Long> lag(Call call, TopicPartition where, long committed, long end) {
        return committed >= end
                ? Optional.of(0L)
                : find(call, where, Positions.START).map(start -> ConsumerLag.of(committed, start, end));
    }

    /** A partition without a leader does not hide the others. */
    private static Optional<Long> find(Call call, TopicPartition where, ListOffsets.Query query) {
        try {
            return Optional.of(Positions.find(call, where, query));
        } catch (RequestException _) {
            return Optional.empty();
        }
    }

    static Object preview(Call call) {
        Fields fields = call.fields().only("to", "topic");
        ListOffsets.Query to = Positions.parse(fields.required("to"), "start, end");
        int members = GroupCalls.group(call).members().size();
        Map<TopicPartition, Long> committed = committed(call);
        List<TopicPartition> partitions = fields.text("topic")
                .map(call::topic)
                .map(Positions::partitions)
                .orElseGet(() -> List.copyOf(committed.keySet()));
        if (partitions.isEmpty() || partitions.size() > MOST_PARTITIONS) {
            throw Fields.invalid("the group has offsets of " + partitions.size() + " partitions; name a topic");
        }
        return new Preview(
                members,
                Call.each(
                        partitions,
                        where -> new Change(
                                where.topic(),
                                where.partition(),
                                Optional.ofNullable(committed.get(where)),
                                Positions.find(call, where, to))));
    }

    static Object set(Call call) {
        List<Fields> wanted = call.compute(() -> call.fields().objects("offsets"));
        Map<String, Metadata.Topic> topics = new HashMap<>();
        for (String name : call.compute(() ->
                wanted.stream().map(each -> each.required("topic")).distinct().toList())) {
            topics.put(name, call.topic(name));
            call.needs(Right.topic(Operation.READ, name)); // before any offset is set
        }
        Map<TopicPartition, CommittedOffset> offsets = call.compute(() -> offsets(wanted, topics));
        if (offsets.isEmpty()) {
            throw Fields.invalid("'offsets' is missing: send what the preview has answered");
        }
        call.ask(new CommitOffsets(call.name(), Optional.empty(), offsets))
                .failures()
                .forEach((where, failure) -> {
                    throw new RequestException(
                            failure.code(), "the offset of " + where + " was not set: " + failure.message());
                });
        return Call.DONE;
    }

    private static Map<TopicPartition, CommittedOffset> offsets(
            List<Fields> wanted, Map<String, Metadata.Topic> topics) {
        Map<TopicPartition, CommittedOffset> offsets = new HashMap<>();
        for (Fields each : wanted) {
            Metadata.Topic topic = Objects.requireNonNull(topics.get(each.required("topic")));
            offsets.put(
                    new TopicPartition(topic.name(), (int)
                            each.number("partition", 0, topic.partitions().size() - 1L)),
                    CommittedOffset.of(each.number("offset", 0, Long.MAX_VALUE)));
        }
        return offsets;
    }

    private static Map<TopicPartition, Long> committed(Call call) {
        Map<TopicPartition, Long> committed = new TreeMap<>();
        call.ask(new FetchOffsets(call.name(), Optional.empty()))
                .offsets()
                .forEach((where, offset) -> committed.put(where, offset.offset()));
        committed.values().removeIf(offset -> offset < 0);
        return committed;
    }
}
