package io.gokafka.broker.feature.management.console;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.record.Header;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.search.RecordSearch;
import io.gokafka.common.topic.RedriveProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The API calls for a share group's dead letters. */
final class DeadLetterCalls {
    private static final int PAGE = 20;
    private static final int MAX_CHOSEN = 100;

    /** A dead letter's own details pass through the scan as the first headers of the original record. */
    private static final List<String> FACTS = List.of("origin", "reason", "deliveries");

    /**
     * One dead letter.
     *
     * @param record its location and time, with the copy of the original record if there is one
     * @param done whether a redrive has sent or skipped it; empty if the user may not know
     */
    private record Letter(String origin, String reason, int deliveries, Optional<Boolean> done, RecordView record) {}

    /** {@code cursor} leads to older dead letters, and there are {@code left} offsets before it. */
    private record Letters(String topic, List<Letter> letters, String cursor, long left) {}

    private DeadLetterCalls() {}

    /** The group's dead-letter topic, regardless of the user's permissions. */
    static Optional<String> topicName(Call call) {
        Map<String, String> settings =
                call.backend().image().get().groupConfigs().getOrDefault(call.name(), Map.of());
        return Optional.of(settings.getOrDefault(DeadLetter.TOPIC_SETTING, "").strip())
                .filter(name -> !name.isEmpty());
    }

    /** Lists dead letters, newest first. */
    static Object list(Call call) {
        var _ = call.fields().only("cursor", "decode", "keyFormat", "valueFormat");
        Metadata.Topic topic = topic(call);
        Call ofTopic =
                new Call(call.backend(), call.client(), call.request(), topic.name(), call.fields(), call.gaps());
        ScanQuery query = new ScanQuery(
                new RecordSearch("", false, RecordSearch.Part.ALL, ""),
                PAGE,
                Isolation.READ_UNCOMMITTED,
                true,
                false,
                record -> shown(call.name(), record));
        Scan.Result found = new Scan(ofTopic, query, Cursor.open(ofTopic, topic, query)).run();
        Optional<Map<TopicPartition, CommittedOffset>> progress = Optional.of(RedriveProgress.groupOf(call.name()))
                .filter(call::seesGroup)
                .map(group ->
                        call.ask(new FetchOffsets(group, Optional.empty())).offsets());
        List<Letter> letters = found.records().stream()
                .map(view -> letter(
                        view,
                        progress.map(offsets -> RedriveProgress.of(
                                        offsets, new TopicPartition(topic.name(), view.partition()))
                                .isDone(view.offset()))))
                .toList();
        return new Letters(topic.name(), letters, found.cursor(), found.left());
    }

    private static Optional<Record> shown(String group, Record record) {
        return DeadLetter.of(record)
                .filter(letter -> letter.group().equals(group))
                .map(letter -> {
                    Record copy = DeadLetter.copyIn(record).orElseGet(() -> new Record(0, 0, null, null, List.of()));
                    List<Header> headers = new ArrayList<>(List.of(
                            Header.of(FACTS.get(0), letter.origin()),
                            Header.of(FACTS.get(1), letter.message()),
                            Header.of(FACTS.get(2), Integer.toString(letter.deliveryCount()))));
                    headers.addAll(copy.headers());
                    return new Record(record.offset(), record.timestamp(), copy.key(), copy.value(), headers);
                });
    }

    private static Letter letter(RecordView view, Optional<Boolean> done) {
        List<String> facts = view.headers().stream()
                .limit(FACTS.size())
                .map(header -> header.value().orElseThrow().text())
                .toList();
        return new Letter(
                facts.get(0),
                facts.get(1),
                Integer.parseInt(facts.get(2)),
                done,
                new RecordView(
                        view.partition(),
                        view.offset(),
                        view.timestamp(),
                        view.key(),
                        view.value(),
                        view.headers().subList(FACTS.size(), view.headers().size()),
                        view.headerCount() - FACTS.size(),
                        view.transaction()));
    }

    /** Redrives the selected dead letters. */
    static Object redrive(Call call) throws InterruptedException {
        Fields fields = call.fields().only("letters", "force");
        Metadata.Topic topic = topic(call);
        List<SelectiveRedrive.Place> chosen = fields.objects("letters").stream()
                .map(each -> new SelectiveRedrive.Place(
                        new TopicPartition(topic.name(), (int)
                                each.number("partition", 0, topic.partitions().size() - 1L)),
                        each.number("offset", 0, Long.MAX_VALUE)))
                .toList();
        if (chosen.isEmpty() || chosen.size() > MAX_CHOSEN) {
            throw Fields.invalid(
                    "select 1 to " + MAX_CHOSEN + " dead letters, or redrive them all with 'gokafka queues redrive'");
        }
        return new SelectiveRedrive(call, fields.flag("force")).run(chosen);
    }

    private static Metadata.Topic topic(Call call) {
        call.needs(Right.group(Operation.DESCRIBE_CONFIGS, call.name()));
        String name = topicName(call)
                .orElseThrow(() ->
                        Fields.invalid("the group has no dead-letter topic; add one with 'gokafka queues create'"));
        call.needs(Right.topic(Operation.READ, name));
        return call.topic(name);
    }
}
