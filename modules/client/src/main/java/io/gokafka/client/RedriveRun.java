package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Compression;
import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.cluster.Caller;
import io.gokafka.common.topic.RedriveProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * A single run of a {@link Redrive}. It stops at the end offsets that the dead-letter topic had when it started, so a record that fails
 * again does not loop forever.
 */
final class RedriveRun {
    private static final int MAX_LETTERS_PER_TRANSACTION = 500;
    private static final int MAX_BYTES_PER_TRANSACTION = 16 << 20;
    private static final int MAX_LISTED_MISSING = 10;

    /** A larger record gets its own transaction, so that if the target rejects it, other records are not aborted too. */
    private static final int LARGE_RECORD_BYTES = 256 << 10;

    /** A new leader repeats only its predecessor's last dead letters, so duplicates are close together. */
    private static final int DEDUPLICATION_WINDOW = 100_000;

    /** A record may have fit its topic only when compressed. Every Kafka client reads gzip without an extra library. */
    private static final ProducerConfig COMPRESSING = ProducerConfig.defaults().withCompression(Compression.GZIP);

    /** Identifies a dead record. Dead letters without a topic ID are distinguished by a hash of their copies. */
    private record Origin(TopicPartition partition, long offset, Optional<UUID> topicId, int copyHash) {}

    /** The new record for the dead letter at an offset. */
    private record Resend(ProducerRecord record, long letter) {}

    private final GokafkaClient client;
    private final Redrive redrive;
    private final OriginalRecords originals;
    private final RedriveCheck check;
    private final SequencedSet<Origin> seen = new LinkedHashSet<>();
    private final List<String> firstMissing = new ArrayList<>();
    private final Map<String, Integer> partitionCounts = new HashMap<>();
    private long sent;
    private long duplicates;
    private long missing;

    RedriveRun(GokafkaClient client, Caller caller, Redrive redrive) {
        this.client = client;
        this.redrive = redrive;
        this.originals = new OriginalRecords(caller);
        this.check = new RedriveCheck(client, caller, redrive);
    }

    Redrive.Result run() {
        Metadata.Topic source = client.topics().describe(redrive.source().orElseGet(this::deadLetterTopic));
        if (redrive.target().filter(source.name()::equals).isPresent()) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST, "the target is the dead-letter topic itself: choose another topic");
        }
        if (redrive.isDryRun()) {
            readAll(source, (_, _) -> {});
        } else {
            // The producer is created first because it fences any earlier redrive, so the progress read afterward is
            // final.
            try (TransactionalProducer producer = client.transactionalProducer(
                    TransactionConfig.of(redrive.progressGroup()).withProducer(COMPRESSING))) {
                readAll(source, (records, progress) -> commit(producer, records, progress));
            }
        }
        return new Redrive.Result(source.name(), sent, duplicates, missing, firstMissing);
    }

    private String deadLetterTopic() {
        return client.groups().settings(redrive.group()).stream()
                .filter(setting -> setting.name().equals(DeadLetter.TOPIC_SETTING))
                .flatMap(setting -> setting.value().stream())
                .filter(topic -> !topic.isEmpty())
                .findFirst()
                .orElseThrow(() -> new RequestException(
                        ErrorCode.INVALID_REQUEST,
                        "group '" + redrive.group() + "' does not set " + DeadLetter.TOPIC_SETTING
                                + "; check the group name, or specify the dead-letter topic (--from)"));
    }

    private void commit(
            TransactionalProducer producer,
            List<ProducerRecord> records,
            Map<TopicPartition, CommittedOffset> progress) {
        try (Transaction transaction = producer.begin()) {
            for (ProducerRecord record : records) {
                var _ = transaction.send(record); // the commit fails if a record does
            }
            transaction.commitOffsetsWithMetadata(redrive.progressGroup(), progress);
            transaction.commit();
        }
    }

    private void readAll(
            Metadata.Topic source, BiConsumer<List<ProducerRecord>, Map<TopicPartition, CommittedOffset>> sink) {
        Map<TopicPartition, CommittedOffset> progress = client.groups().offsets(redrive.progressGroup());
        List<TopicPartition> partitions = source.partitions().stream()
                .map(partition -> new TopicPartition(source.name(), partition.partition()))
                .toList();
        List<Long> ends = partitions.stream()
                .map(partition -> client.topics().offset(partition, new ListOffsets.Query.Latest()))
                .toList();
        for (int i = 0; i < partitions.size(); i++) {
            TopicPartition partition = partitions.get(i);
            RedriveProgress before = RedriveProgress.of(progress, partition)
                    .upTo(client.topics().offset(partition, new ListOffsets.Query.Earliest()));
            long end = ends.get(i);
            read(partition, before, end, (records, next) -> {
                RedriveProgress after =
                        next < end ? before.upTo(next) : before.upTo(next).withoutPassed();
                sink.accept(records, Map.of(partition, after.toOffset()));
            });
        }
    }

    private void read(
            TopicPartition partition, RedriveProgress before, long end, BiConsumer<List<ProducerRecord>, Long> sink) {
        ConsumerConfig config =
                ConsumerConfig.defaults().withAutoCommit(false).withMaxPollRecords(MAX_LETTERS_PER_TRANSACTION);
        try (Consumer consumer = client.consumer(config)) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, before.offset());
            while (consumer.position(partition) < end) {
                List<ConsumerRecord> letters = consumer.poll(Duration.ofSeconds(1)).stream()
                        .filter(letter -> letter.offset() < end)
                        .toList();
                convert(letters, before, (records, next) -> send(partition, records, next, sink));
            }
        }
    }

    /** If the target rejects a record as too large, sends the records one at a time to find it. */
    private void send(
            TopicPartition letters, List<Resend> records, long next, BiConsumer<List<ProducerRecord>, Long> sink) {
        try {
            sink.accept(records.stream().map(Resend::record).toList(), next);
            sent += records.size();
        } catch (TransactionAbortedException e) {
            if (records.isEmpty()
                    || !(e.getCause() instanceof RequestException cause)
                    || cause.code() != ErrorCode.RECORD_TOO_LARGE) {
                throw e;
            }
            if (records.size() == 1) {
                throw tooLarge(letters, records.getFirst(), cause);
            }
            records.forEach(one -> send(letters, List.of(one), one.letter + 1, sink));
            sink.accept(List.of(), next);
        }
    }

    private RequestException tooLarge(TopicPartition letters, Resend refused, RequestException cause) {
        return new RequestException(
                ErrorCode.RECORD_TOO_LARGE,
                "topic '" + refused.record.topic() + "' rejected the record for the dead letter at offset "
                        + refused.letter + " of " + letters + ": "
                        + cause.failure().message()
                        + ". Raise the topic's max.message.bytes, or " + skipAdvice(letters, refused.letter + 1));
    }

    /** Emits groups of records, each with the offset that follows their dead letters. */
    private void convert(List<ConsumerRecord> letters, RedriveProgress before, BiConsumer<List<Resend>, Long> sink) {
        List<Resend> records = new ArrayList<>();
        long bytes = 0;
        for (ConsumerRecord letter : letters) {
            Optional<ProducerRecord> record;
            try {
                record = convert(letter, before);
            } catch (RequestException e) {
                // The error may advise skipping this dead letter, which must not also skip the ones before it.
                if (!records.isEmpty()) {
                    sink.accept(records, letter.offset());
                }
                throw e;
            }
            long size = record.map(RedriveRun::bytesOf).orElse(0L);
            if (size > LARGE_RECORD_BYTES && !records.isEmpty()) {
                sink.accept(records, letter.offset());
                records.clear();
            }
            record.ifPresent(one -> records.add(new Resend(one, letter.offset())));
            bytes += size;
            if (size > LARGE_RECORD_BYTES
                    || bytes >= MAX_BYTES_PER_TRANSACTION
                    || letter.offset() == letters.getLast().offset()) {
                sink.accept(records, letter.offset() + 1);
                records.clear();
                bytes = 0;
            }
        }
    }

    private static long bytesOf(ProducerRecord record) {
        return RecordBatchBuilder.sizeOf(record.key(), record.value(), record.headers());
    }

    private Optional<ProducerRecord> convert(ConsumerRecord read, RedriveProgress before) {
        Record record = read.record();
        Optional<DeadLetter> own =
                DeadLetter.of(record).filter(letter -> letter.group().equals(redrive.group()));
        if (own.isEmpty()) {
            return Optional.empty();
        }
        DeadLetter letter = own.get();
        Optional<Record> copy = DeadLetter.copyIn(record);
        Origin origin = new Origin(
                letter.partition(),
                letter.offset(),
                letter.topicId(),
                letter.topicId().isPresent()
                        ? 0
                        : 31 * Arrays.hashCode(record.key()) + Arrays.hashCode(record.value()));
        if (isDuplicate(origin) || before.isDone(read.offset())) {
            return Optional.empty();
        }
        if (before.hasSentRecordOf(letter)) {
            duplicates++;
            return Optional.empty();
        }
        if (copy.isEmpty() || redrive.target().isEmpty()) {
            check.checkOrigin(letter);
        }
        Optional<Record> content = copy.or(() -> original(letter, read));
        if (content.isEmpty() && ++missing <= MAX_LISTED_MISSING) {
            firstMissing.add(letter.origin());
        }
        return content.map(dead -> resend(letter, dead));
    }

    private Optional<Record> original(DeadLetter letter, ConsumerRecord read) {
        Optional<Record> found = originals.read(letter);
        Optional<String> doubt = found.flatMap(record -> letter.doubtAbout(record, read.timestamp()));
        if (doubt.isPresent() && !redrive.isForced()) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    doubt.get() + ". Send it anyway with --force, or "
                            + skipAdvice(read.topicPartition(), read.offset() + 1));
        }
        return found;
    }

    private String skipAdvice(TopicPartition letters, long next) {
        return "skip the dead letter with: gokafka groups reset " + redrive.progressGroup() + " --create --topic "
                + letters.topic() + " --partition " + letters.partition() + " --to " + next;
    }

    private ProducerRecord resend(DeadLetter letter, Record dead) {
        String topic = redrive.target().orElse(letter.partition().topic());
        check.checkTarget(topic);
        ProducerRecord record =
                ProducerRecord.of(topic, dead.key(), dead.value()).withHeaders(letter.headersForResend(dead));
        // A re-created topic may have fewer partitions.
        int partitions = partitionCounts.computeIfAbsent(
                topic, _ -> client.topics().describe(topic).partitions().size());
        return redrive.target().isEmpty()
                ? record.withPartition(letter.partition().partition() % partitions)
                : record;
    }

    private boolean isDuplicate(Origin origin) {
        if (!seen.add(origin)) {
            duplicates++;
            return true;
        }
        if (seen.size() > DEDUPLICATION_WINDOW) {
            seen.removeFirst();
        }
        return false;
    }
}
