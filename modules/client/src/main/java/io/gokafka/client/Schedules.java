package io.gokafka.client;

import io.gokafka.api.request.CancelSchedule;
import io.gokafka.api.request.CancelSchedule.Outcome;
import io.gokafka.api.request.ListSchedules;
import io.gokafka.api.request.SchedulePage;
import io.gokafka.client.cluster.Caller;
import io.gokafka.common.topic.Murmur2;
import java.util.Optional;

/**
 * Manages the pending records in schedule topics. A producer schedules a record with the header {@link
 * io.gokafka.api.record.ScheduledRecords#deliverAt}.
 *
 * <p><b>Failures.</b> Each method blocks, and fails with {@link io.gokafka.api.request.RequestException} or {@link
 * OperationTimeoutException}. The code {@code INVALID_REQUEST} means that the topic is not a schedule topic.
 *
 * <p><b>Threading.</b> Thread-safe.
 *
 * {@snippet :
 * boolean cancelReminder(GokafkaClient client, byte[] order) {
 *     return client.schedules().cancel("mails.later", order) == CancelSchedule.Outcome.CANCELLED;
 * }
 * }
 */
public final class Schedules {
    private final Caller caller;

    Schedules(Caller caller) {
        this.caller = caller;
    }

    /** The records that are due first; see {@link #list(String, SchedulePage.Position, int)}. */
    public SchedulePage list(String topic, int limit) {
        return list(topic, SchedulePage.Position.START, limit);
    }

    /**
     * A page of the pending records in all partitions, ordered by due time. A record that is rescheduled between two calls may appear on
     * both pages or on neither.
     *
     * @param from usually {@link SchedulePage#next} of the previous page
     * @param limit 0 to {@link ListSchedules#MAX_LIMIT}; 0 asks only for the statistics
     */
    public SchedulePage list(String topic, SchedulePage.Position from, int limit) {
        return SchedulePage.read(caller.topic(topic, false), from, limit, caller::ask);
    }

    /** A key's pending record; empty if it was delivered, canceled or never scheduled. */
    public Optional<ListSchedules.Schedule> find(String topic, byte[] key) {
        return caller
                .ask(new ListSchedules(topic, partitionOf(topic, key), 0, 0, 1, Optional.of(key)))
                .schedules()
                .stream()
                .findFirst();
    }

    /**
     * Cancels a key's pending record. After an exception the record may still be pending, so call this again.
     *
     * @return the outcome, which is also {@code UNCERTAIN} if a response was lost and the retry found no record
     */
    public Outcome cancel(String topic, byte[] key) {
        return caller.askNonIdempotent(
                        new CancelSchedule(topic, partitionOf(topic, key), key),
                        answer -> answer.outcome() == Outcome.NOT_WAITING
                                ? new CancelSchedule.Result(Outcome.UNCERTAIN)
                                : answer)
                .outcome();
    }

    private int partitionOf(String topic, byte[] key) {
        return Murmur2.partition(key, caller.topic(topic, false).partitions().size());
    }
}
