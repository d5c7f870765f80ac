package io.gokafka.api.record;

import io.gokafka.api.TopicNames;
import io.gokafka.api.TopicPartition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a dead letter's headers (KIP-1191): which share group gave up on which record. Immutable.
 *
 * @param topicId the ID of the record's topic; empty in dead letters written by Apache Kafka or by a version that did not record it
 * @param recordTimestamp the original record's timestamp, in epoch milliseconds; present only in a dead letter without a copy, and only if
 *     the record could be read
 * @param deliveryCount 0 if the dead letter does not specify it
 * @param message why the record was dead-lettered
 */
public record DeadLetter(
        String group,
        TopicPartition partition,
        long offset,
        Optional<UUID> topicId,
        OptionalLong recordTimestamp,
        int deliveryCount,
        String message) {
    /** The topic setting that allows dead letters in a topic. */
    public static final String TOPIC_SWITCH = "errors.deadletterqueue.group.enable";

    /** The group setting that names the dead-letter topic. */
    public static final String TOPIC_SETTING = "errors.deadletterqueue.topic.name";

    private static final String PREFIX = "__dlq.errors.";
    private static final String MOVED = PREFIX + "copy.moved";
    private static final String KEY = PREFIX + "copy.key";
    private static final String VALUE = PREFIX + "copy.value";
    private static final String MISSING = PREFIX + "copy.missing";

    /** The header with a redriven record's original position, so that a worker can tell it apart from new work. */
    private static final String ORIGIN = "__dlq.redrive.origin";

    /**
     * Parses the headers; empty if the record is not a dead letter. The last header with a given name wins, because the original record may
     * have had such headers too.
     */
    public static Optional<DeadLetter> of(Record letter) {
        String topic = text(letter, PREFIX + "topic");
        String partition = text(letter, PREFIX + "partition");
        String offset = text(letter, PREFIX + "offset");
        String timestamp = text(letter, PREFIX + "timestamp");
        String count = text(letter, PREFIX + "delivery.count");
        if (TopicNames.problem(topic).isPresent() || !partition.matches("\\d{1,9}") || !offset.matches("\\d{1,18}")) {
            return Optional.empty();
        }
        return Optional.of(new DeadLetter(
                text(letter, PREFIX + "group"),
                new TopicPartition(topic, Integer.parseInt(partition)),
                Long.parseLong(offset),
                Optional.of(text(letter, PREFIX + "topic.id"))
                        .filter(id -> id.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"))
                        .map(UUID::fromString),
                timestamp.matches("-?\\d{1,18}") ? OptionalLong.of(Long.parseLong(timestamp)) : OptionalLong.empty(),
                count.matches("\\d{1,9}") ? Integer.parseInt(count) : 0,
                text(letter, PREFIX + "message")));
    }

    /** The key, value and headers of the original record; empty if the dead letter only points to that record. */
    public static Optional<Record> copyIn(Record letter) {
        boolean isMoved = bytes(letter, MOVED) != null;
        byte[] key = isMoved ? bytes(letter, KEY) : letter.key();
        byte[] value = isMoved ? bytes(letter, VALUE) : letter.value();
        return key == null && value == null
                ? Optional.empty()
                : Optional.of(new Record(letter.offset(), letter.timestamp(), key, value, ownHeaders(letter)));
    }

    /** Builds the dead letter with a copy of the record; {@code now} is in epoch milliseconds. */
    public Record withCopy(Record original, long now) {
        List<Header> headers = ownHeaders(original);
        headers.addAll(headers());
        return new Record(0, now, original.key(), original.value(), headers);
    }

    /** Builds the dead letter with headers only; {@code missing} says why there is no copy even though the group wants one. */
    public Record withoutCopy(Optional<String> missing, long now) {
        List<Header> headers = headers();
        missing.ifPresent(why -> headers.add(Header.of(MISSING, why)));
        return new Record(0, now, null, null, headers);
    }

    /** Moves a dead letter's key and value into headers, for a topic that would otherwise reject or delete it. */
    public static Record moved(Record letter, String why, byte @Nullable [] key, byte @Nullable [] value) {
        List<Header> headers = new ArrayList<>(letter.headers());
        headers.addAll(
                List.of(Header.of(MOVED, why), new Header(KEY, letter.key()), new Header(VALUE, letter.value())));
        return new Record(letter.offset(), letter.timestamp(), key, value, headers);
    }

    /** The position of the original record, such as {@code orders-0@17}. */
    public String origin() {
        return partition + "@" + offset;
    }

    /**
     * Whether the record now at the dead letter's position may be the original. A topic's ID differs both when it was re-created and when a
     * link has mirrored it, but only the mirror has the original record's timestamp at that position.
     *
     * @param foundIn the ID of the topic that has the record
     */
    public boolean pointsTo(Record found, Optional<UUID> foundIn) {
        return topicId.isEmpty()
                || foundIn.isEmpty()
                || topicId.equals(foundIn)
                || recordTimestamp.equals(OptionalLong.of(found.timestamp()));
    }

    /**
     * For a dead letter without a topic ID, why the record at its position may be a different one; empty if nothing suggests that.
     *
     * @param writtenAt the dead letter's timestamp
     */
    public Optional<String> doubtAbout(Record found, long writtenAt) {
        return topicId.isPresent() || found.timestamp() <= writtenAt
                ? Optional.empty()
                : Optional.of(
                        "the record at " + origin()
                                + " is newer than its dead letter: either the topic was re-created or the producer's clock was ahead");
    }

    /** A short string shared by all dead letters for the same record; empty for a dead letter without a topic ID. */
    public String fingerprint() {
        return topicId.map(id -> UUID.nameUUIDFromBytes((id + origin()).getBytes(StandardCharsets.UTF_8)))
                .map(hash -> Long.toString(hash.getMostSignificantBits() >>> 16, Character.MAX_RADIX))
                .orElse("");
    }

    /** The headers of the new record when the original is redriven. */
    public List<Header> headersForResend(Record dead) {
        List<Header> headers = ownHeaders(dead);
        if (bytes(dead, ORIGIN) == null) {
            headers.add(Header.of(ORIGIN, origin()));
        }
        return headers;
    }

    private List<Header> headers() {
        List<Header> headers = new ArrayList<>(List.of(
                Header.of(PREFIX + "topic", partition.topic()),
                Header.of(PREFIX + "partition", Integer.toString(partition.partition())),
                Header.of(PREFIX + "offset", Long.toString(offset)),
                Header.of(PREFIX + "group", group),
                Header.of(PREFIX + "delivery.count", Integer.toString(deliveryCount)),
                Header.of(PREFIX + "message", message)));
        topicId.ifPresent(id -> headers.add(Header.of(PREFIX + "topic.id", id.toString())));
        recordTimestamp.ifPresent(time -> headers.add(Header.of(PREFIX + "timestamp", Long.toString(time))));
        return headers;
    }

    private static List<Header> ownHeaders(Record record) {
        List<Header> headers = new ArrayList<>(record.headers());
        headers.removeIf(header -> header.key().startsWith(PREFIX));
        return headers;
    }

    private static byte @Nullable [] bytes(Record record, String name) {
        for (Header header : record.headers().reversed()) {
            if (header.key().equals(name)) {
                return header.value();
            }
        }
        return null;
    }

    private static String text(Record record, String name) {
        byte[] value = bytes(record, name);
        return value == null ? "" : new String(value, StandardCharsets.UTF_8);
    }
}
