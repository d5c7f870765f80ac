package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.cluster.Caller;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Reads individual records by offset. It caches the last batch, because dead letters often come from the same one. Not thread-safe. */
final class OriginalRecords {
    private static final int ATTEMPTS = 3;

    private record Place(TopicPartition partition, long offset) {}

    private final Caller caller;
    private final Map<Place, Record> lastBatch = new HashMap<>();
    private final Set<String> deletedTopics = new HashSet<>();
    private Optional<UUID> lastTopicId = Optional.empty();

    OriginalRecords(Caller caller) {
        this.caller = caller;
    }

    /** Returns empty only if the record is known to be gone, and throws if that cannot be determined. */
    Optional<Record> read(DeadLetter letter) {
        TopicPartition partition = letter.partition();
        Place place = new Place(partition, letter.offset());
        if (!lastBatch.containsKey(place) && !deletedTopics.contains(partition.topic())) {
            lastBatch.clear();
            try {
                fetch(place).forEach(record -> lastBatch.put(new Place(partition, record.offset()), record));
            } catch (RequestException e) {
                if (e.code() == ErrorCode.UNKNOWN_TOPIC) {
                    deletedTopics.add(partition.topic());
                } else if (e.code() != ErrorCode.OFFSET_OUT_OF_RANGE && e.code() != ErrorCode.UNKNOWN_PARTITION) {
                    throw e;
                }
            }
        }
        return Optional.ofNullable(lastBatch.get(place)).filter(found -> letter.pointsTo(found, lastTopicId));
    }

    private List<Record> fetch(Place place) {
        String topic = place.partition().topic();
        int partition = place.partition().partition();
        Fetch.Partition wanted = new Fetch.Partition(topic, partition, place.offset(), 1);
        Failure last = Failure.of(
                ErrorCode.UNAVAILABLE,
                "offset " + place.offset() + " of " + place.partition() + " cannot be read yet: try again later");
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try (Fetch.Result result = caller.ask(new Fetch(List.of(wanted), 0, 1, Duration.ZERO, false))) {
                Fetch.PartitionResult read = result.partitions().getFirst();
                for (RecordBatch batch : RecordBatches.in(read.records().toBuffer())) {
                    batch.verify();
                    lastTopicId = read.topicId();
                    return batch.isControl() ? List.of() : batch.records();
                }
                last = read.failure().orElse(last);
            }
            if (!last.code().isRetriable()) {
                break;
            }
            // Finds the leader, and returns once it knows of all committed records.
            var _ = caller.ask(new ListOffsets(topic, partition, new ListOffsets.Query.Latest()));
        }
        throw last.toException();
    }
}
