package io.gokafka.broker.feature.management.console;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.feature.management.stats.ClusterStats;
import io.gokafka.broker.feature.management.stats.StatsGaps;
import io.gokafka.common.topic.RedriveProgress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Atomically redrives selected dead letters. It shares its transactional ID and {@link RedriveProgress} with {@code queues redrive}, so no
 * dead letter is sent by both. Single use.
 */
final class SelectiveRedrive {
    private static final Duration STATS_TIMEOUT = Duration.ofSeconds(4);

    /** A record's location. */
    record Place(TopicPartition partition, long offset) {}

    /** The {@code skipped} dead letters were already redriven, or are duplicates. */
    record Result(int sent, int skipped) {}

    private interface Action {
        void run(DeadLetter letter, Record dead) throws InterruptedException;
    }

    private interface Reader<T> {
        Optional<T> read(Record record, Optional<UUID> topicId) throws InterruptedException;
    }

    /** A dead letter whose record must still be read from its topic, unless it included a copy. */
    private record Opened(DeadLetter letter, long writtenAt, boolean hadCopy) {}

    private final Call call;
    private final boolean isForced;
    private final Map<String, Metadata.Topic> targets = new HashMap<>();

    SelectiveRedrive(Call call, boolean isForced) {
        this.call = call;
        this.isForced = isForced;
    }

    Result run(List<Place> chosen) throws InterruptedException {
        // Groups that read uncommitted records would see an aborted redrive, so all dead letters are checked first.
        Map<Place, DeadLetter> letters = new LinkedHashMap<>();
        for (Place place : chosen) {
            open(place, (letter, _) -> letters.put(place, letter));
        }
        String group = RedriveProgress.groupOf(call.name());
        try (ConsoleTransaction transaction = new ConsoleTransaction(call, group)) {
            Map<TopicPartition, CommittedOffset> offsets = transaction.offsets(group);
            letters.keySet()
                    .removeIf(place ->
                            RedriveProgress.of(offsets, place.partition).isDone(place.offset));
            if (letters.isEmpty()) {
                return new Result(0, chosen.size());
            }
            transaction.commitOffsets(group, progressAfter(letters, offsets));
            Set<String> seen = new HashSet<>();
            letters.values().removeIf(letter -> letter.topicId().isPresent() && !seen.add(letter.fingerprint()));
            letters.entrySet()
                    .removeIf(each ->
                            RedriveProgress.of(offsets, each.getKey().partition).hasSentRecordOf(each.getValue()));
            for (Place place : letters.keySet()) {
                open(place, (letter, dead) -> {
                    Metadata.Topic topic = target(letter);
                    transaction.send(
                            topic,
                            letter.partition().partition() % topic.partitions().size(),
                            dead,
                            letter.headersForResend(dead));
                });
            }
            transaction.commit();
        }
        return new Result(letters.size(), chosen.size() - letters.size());
    }

    private Map<TopicPartition, CommittedOffset> progressAfter(
            Map<Place, DeadLetter> sent, Map<TopicPartition, CommittedOffset> before) {
        Map<TopicPartition, RedriveProgress> after = new HashMap<>();
        sent.forEach((place, letter) -> {
            RedriveProgress progress = after.computeIfAbsent(
                    place.partition,
                    letters -> RedriveProgress.of(before, letters).upTo(call.offset(letters, Positions.START)));
            after.put(place.partition, progress.with(place.offset, letter));
        });
        return after.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().toOffset()));
    }

    /** Runs an action on a dead letter's original record while its memory is reserved. */
    private void open(Place place, Action action) throws InterruptedException {
        Opened opened = this.<Opened>read(place, (record, _) -> {
                    Optional<DeadLetter> own = DeadLetter.of(record)
                            .filter(letter -> letter.group().equals(call.name()));
                    Optional<Record> copy = DeadLetter.copyIn(record);
                    if (own.isPresent() && copy.isPresent()) {
                        action.run(own.get(), copy.get());
                    }
                    return own.map(letter -> new Opened(letter, record.timestamp(), copy.isPresent()));
                })
                .orElseThrow(() -> Fields.invalid(
                        place.partition + " has no dead letter for this group at offset " + place.offset));
        DeadLetter letter = opened.letter;
        var _ = target(letter);
        if (opened.hadCopy) {
            return;
        }
        var _ = this.<DeadLetter>read(new Place(letter.partition(), letter.offset()), (record, topicId) -> {
                    if (!letter.pointsTo(record, topicId)) {
                        return Optional.empty();
                    }
                    letter.doubtAbout(record, opened.writtenAt)
                            .filter(_ -> !isForced)
                            .ifPresent(doubt -> {
                                throw Fields.invalid(
                                        doubt + "; nothing was sent. Force the redrive to send the record anyway");
                            });
                    action.run(letter, record);
                    return Optional.of(letter);
                })
                .orElseThrow(
                        () -> Fields.invalid(
                                "the dead letter for " + letter.origin()
                                        + " does not include a copy of the record, and the original has been deleted; nothing was sent"));
    }

    /** Empty when the record is gone. */
    private <T> Optional<T> read(Place place, Reader<T> reader) throws InterruptedException {
        Fetch.Partition wanted =
                new Fetch.Partition(place.partition.topic(), place.partition.partition(), place.offset, 1);
        try (Fetch.Result result = call.ask(new Fetch(List.of(wanted), 0, 1, Duration.ZERO, false))) {
            Fetch.PartitionResult read = result.partitions().getFirst();
            read.failure()
                    .filter(failure -> failure.code() != ErrorCode.OFFSET_OUT_OF_RANGE)
                    .ifPresent(failure -> {
                        throw failure.toException();
                    });
            try (FetchedRecords records = FetchedRecords.of(read, place.offset, place.offset, false)) {
                Optional<Record> found = call.compute(() -> Optional.ofNullable(records.next()))
                        .filter(record -> record.offset() == place.offset);
                return found.isEmpty() ? Optional.empty() : reader.read(found.get(), read.topicId());
            }
        } catch (InvalidBatchException e) {
            throw new RequestException(
                    ErrorCode.CORRUPT_BATCH,
                    "cannot read offset " + place.offset + " of " + place.partition + ": " + e.getMessage());
        }
    }

    private Metadata.Topic target(DeadLetter letter) throws InterruptedException {
        String name = letter.partition().topic();
        Metadata.Topic topic = targets.get(name);
        if (topic == null) {
            call.needs(Right.topic(Operation.WRITE, name));
            topic = call.topic(name);
            Optional<String> harm = isForced ? Optional.empty() : harmTo(topic);
            if (harm.isPresent()) {
                throw Fields.invalid(
                        harm.get() + "; nothing was sent. Force the redrive, or use 'gokafka queues redrive --to'");
            }
            targets.put(name, topic);
        }
        return topic;
    }

    /** Anyone who may write to the dead-letter topic can forge a dead letter that names any topic. */
    private Optional<String> harmTo(Metadata.Topic topic) throws InterruptedException {
        String name = topic.name();
        if (QueueCalls.figures(call).stream().noneMatch(each -> each.topic().equals(name))) {
            return Optional.of("a dead letter refers to topic " + name + ", for which the group has no offsets");
        }
        if (call.backend()
                .image()
                .get()
                .brokerConfigs()
                .under(topic.configs(), Optional.of(call.backend().self()))
                .getOrDefault("cleanup.policy", "")
                .contains("compact")) {
            return Optional.of("topic " + name + " is compacted, so the records would overwrite newer values");
        }
        ClusterStats clusterStats = call.backend().collector().fresh(STATS_TIMEOUT);
        return clusterStats
                .readersOf(name)
                .filter(group -> !group.equals(call.name()))
                .findFirst()
                .map(group -> (call.seesGroup(group) ? "group " + group : "another group") + " also reads topic " + name
                        + " and would receive the records again")
                .or(() -> StatsGaps.readers(clusterStats).isEmpty()
                                && StatsGaps.age(
                                                clusterStats,
                                                call.backend().clock().millis())
                                        .isEmpty()
                        ? Optional.empty()
                        : Optional.of("some coordinators have not reported whether other groups read topic " + name));
    }
}
