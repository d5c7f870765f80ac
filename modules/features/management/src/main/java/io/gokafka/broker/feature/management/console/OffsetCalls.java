package io.gokafka.broker.feature.management.console;

import io.gokafka.api.ConsumerLag;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.feature.management.survey.GroupLag;
import io.gokafka.broker.feature.management.survey.Survey;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The offsets of a group, as they are now. A reset is two calls, so that exactly what the preview has shown is set. */
final class OffsetCalls {
    private static final int MOST_PARTITIONS = 10_000;

    /** {@code next} is the offset that the group reads next: the committed one, or the start when retention has passed the group. */
    private record Row(
            String topic,
            int partition,
            Optional<Long> offset,
            Optional<Long> end,
            Optional<Long> lag,
            Optional<String> clientId,
            Optional<Long> next) {}

    private record Change(String topic, int partition, Optional<Long> before, long offset) {}

    private record Preview(int members, List<Change> offsets) {}

    private OffsetCalls() {}

    static Object list(Call call) throws InterruptedException {
        Optional<String> topic = call.fields().text("topic");
        Optional<Integer> partition = call.fields().integer("partition", 0, Integer.MAX_VALUE);
        Map<TopicPartition, String> readers = new HashMap<>();
        GroupCalls.group(call)
                .members()
                .forEach(member -> member.assigned().forEach(each -> readers.put(each, member.clientId())));
        Map<TopicPartition, Long> committed = committed(call);
        Page<TopicPartition> page = call.page(
                Stream.concat(committed.keySet().stream(), readers.keySet().stream())
                        .distinct()
                        .filter(where -> topic.map(where.topic()::equals).orElse(true)
                                && partition
                                        .map(number -> number == where.partition())
                                        .orElse(true))
                        .sorted(order(call).thenComparing(Comparator.naturalOrder())),
                TopicPartition::topic);
        return page.with(Call.each(page.items(), where -> {
            Optional<Long> offset = Optional.ofNullable(committed.get(where));
            Optional<Long> end = find(call, where, Positions.END);
            Optional<Long> start = offset.filter(at -> end.isPresent() && at < end.get())
                    .flatMap(_ -> find(call, where, Positions.START));
            return new Row(
                    where.topic(),
                    where.partition(),
                    offset,
                    end,
                    offset.flatMap(at -> end.flatMap(last ->
                            at >= last ? Optional.of(0L) : start.map(first -> ConsumerLag.of(at, first, last)))),
                    Optional.ofNullable(readers.get(where)),
                    offset.map(at -> Math.max(at, start.orElse(0L))));
        }));
    }

    /** The order by lag is that of the last survey, because only the partitions of one page are asked for their ends. */
    private static Comparator<TopicPartition> order(Call call) throws InterruptedException {
        Map<TopicPartition, Long> lags = new HashMap<>();
        if (call.fields().text("sort").isPresent()) {
            positions(call).forEach(each -> lags.put(new TopicPartition(each.topic(), each.partition()), each.lag()));
        }
        return call.order(Map.of("lag", where -> (double) lags.getOrDefault(where, 0L)));
    }

    /** The group's positions in the last survey. The coordinator is asked for a group that the survey may have left out. */
    static List<GroupLag.Position> positions(Call call) throws InterruptedException {
        Survey survey = call.survey();
        GroupLag surveyed = survey.groups().get(call.name());
        if (surveyed != null) {
            return surveyed.positions();
        }
        return survey.omittedGroups().total() == 0 ? List.of() : GroupLag.positionsOf(committed(call), survey.topics());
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
        Fields fields = call.fields().only("to", "topic", "partition");
        Function<TopicPartition, Long> target =
                target(call, fields.required("to").strip());
        int members = GroupCalls.group(call).members().size();
        Map<TopicPartition, Long> committed = committed(call);
        List<TopicPartition> partitions = chosen(call, committed);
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
                                target.apply(where))));
    }

    private static List<TopicPartition> chosen(Call call, Map<TopicPartition, Long> committed) {
        Fields fields = call.fields();
        if (fields.text("topic").isEmpty()) {
            if (fields.text("partition").isPresent()) {
                throw Fields.invalid("a partition needs its topic; name the topic too");
            }
            return List.copyOf(committed.keySet());
        }
        List<TopicPartition> all = Positions.partitions(call.topic(fields.required("topic")));
        return fields.integer("partition", 0, all.size() - 1)
                .map(number -> List.of(all.get(number)))
                .orElse(all);
    }

    /** An offset that a partition does not have is refused: the consumers would jump to the start or to the end. */
    private static Function<TopicPartition, Long> target(Call call, String to) {
        if (!to.matches("\\d{1,18}")) {
            ListOffsets.Query query = Positions.parse(to, "start, end, an offset from 0");
            return where -> Positions.find(call, where, query);
        }
        long offset = Long.parseLong(to);
        return where -> {
            long start = Positions.find(call, where, Positions.START);
            long end = Positions.find(call, where, Positions.END);
            if (offset < start || offset > end) {
                throw new RequestException(
                        ErrorCode.OFFSET_OUT_OF_RANGE,
                        where + " has no offset " + offset + "; choose one from " + start + " to " + end
                                + ", or another partition");
            }
            return offset;
        };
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
