package io.gokafka.harness.check;

import io.gokafka.api.TopicPartition;
import io.gokafka.harness.history.Event;
import io.gokafka.harness.history.Event.Acknowledged;
import io.gokafka.harness.history.Event.Begun;
import io.gokafka.harness.history.Event.Disturbance;
import io.gokafka.harness.history.Event.EpochRaised;
import io.gokafka.harness.history.Event.Failed;
import io.gokafka.harness.history.Event.Fatal;
import io.gokafka.harness.history.Event.Sent;
import io.gokafka.harness.history.Event.TookOver;
import io.gokafka.harness.workload.Ledger;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A producer raises its epoch, or has a fatal error, only where a fault explains that. After a raised epoch librdkafka sends again what may
 * be in the log already. Moves and the removal of a broker are no faults, and explain nothing.
 *
 * <ul>
 *   <li>A producer may raise its epoch once after it has given up a record during a fault: its sequence numbers have a gap.
 *   <li>An idempotent producer never has a fatal error.
 *   <li>A transactional producer may be fenced, or raise its epoch, when its transaction was open for longer than its time-out, or met a
 *       fault: a clock that jumps ends the transaction early, and a delayed {@code InitProducerId} fences the producer.
 *   <li>A transactional producer may fail to abort a transaction of which a fault has kept every record out. The coordinator may never have
 *       opened that transaction, and librdkafka takes Kafka's answer {@code INVALID_TXN_STATE} for fatal (librdkafka #4849).
 *   <li>A transactional producer may be refused for the gap that a given-up record has left in its sequence numbers. Before version 2.3,
 *       librdkafka takes that {@code OUT_OF_ORDER_SEQUENCE_NUMBER} for fatal (librdkafka #4438).
 *   <li>A transactional producer has no other fatal error.
 * </ul>
 */
final class ProducersGoOn implements Rule {
    /** The harness hears of an epoch by librdkafka's statistics, when further transactions may have begun. */
    private static final long DELAY = Duration.ofSeconds(2).toNanos();

    /** After a fault has ended, brokers start and elect. */
    private static final long RECOVERY = Duration.ofSeconds(10).toNanos();

    /** Named in the violation of a producer that has sent nothing. */
    private static final TopicPartition NO_PARTITION = new TopicPartition("none", 0);

    @Override
    public String name() {
        return "producersGoOn";
    }

    @Override
    public String description() {
        return "A librdkafka producer has no fatal error and raises no epoch, unless a fault explains it.";
    }

    /** What a producer has done up to an event. */
    private static final class Producer {
        /** When it took its transactional id over, and when its transactions began. Empty without transactions. */
        final NavigableSet<Long> beginnings = new TreeSet<>();

        @Nullable Sent lastSent;

        /** Whether it has given up a record in this epoch, for a reason that a fault or a time-out explains. */
        boolean hasGap;

        /** Whether it has given up a record of its present transaction for such a reason. */
        boolean hasGivenUp;

        /** Whether a record of its present transaction was acknowledged. */
        boolean hasStored;

        void begin(long at) {
            beginnings.add(at);
            hasGivenUp = false;
            hasStored = false;
        }

        void giveUp() {
            hasGap = true;
            hasGivenUp = true;
        }
    }

    /** The faults up to an event. */
    private static final class Disturbances {
        int ongoing;
        long lastEnd = Long.MIN_VALUE / 2;

        void add(Disturbance event) {
            ongoing += event.begins() ? 1 : -1;
            lastEnd = event.begins() ? lastEnd : event.at();
        }

        boolean anySince(long time) {
            return ongoing > 0 || lastEnd + RECOVERY >= time;
        }
    }

    @Override
    public void check(Judged run, Findings findings) {
        Map<String, Producer> producers = new HashMap<>();
        Disturbances faults = new Disturbances();
        for (Event event : run.events()) {
            Producer producer = producers.computeIfAbsent(event.client(), _ -> new Producer());
            switch (event) {
                case Disturbance e -> faults.add(e);
                case TookOver _, Begun _ -> producer.begin(event.at());
                case Sent e -> producer.lastSent = e;
                case Acknowledged _ -> producer.hasStored = true;
                case Failed e when faults.anySince(e.at()) || mayBeFenced(producer, e, faults) -> producer.giveUp();
                case EpochRaised e -> checkRaised(producer, e, faults, findings);
                case Fatal e when !isExplained(e, producer, faults) -> report(e, producer, findings);
                default -> {}
            }
        }
    }

    private static boolean isExplained(Fatal error, Producer producer, Disturbances faults) {
        if (producer.beginnings.isEmpty()) {
            return false;
        }
        if (error.fenced()) {
            return mayBeFenced(producer, error, faults);
        }
        if (error.reason().startsWith("OUT_OF_ORDER_SEQUENCE_NUMBER")) {
            return producer.hasGap;
        }
        return error.reason().startsWith("INVALID_TXN_STATE") && producer.hasGivenUp && !producer.hasStored;
    }

    private static void checkRaised(Producer producer, Event event, Disturbances faults, Findings findings) {
        if (!producer.hasGap && !mayBeFenced(producer, event, faults)) {
            report(event, producer, findings);
        }
        producer.hasGap = false;
    }

    private static boolean mayBeFenced(Producer producer, Event event, Disturbances faults) {
        if (producer.beginnings.isEmpty()) {
            return false;
        }
        Long earlier = producer.beginnings.floor(event.at() - DELAY);
        long begun = earlier != null ? earlier : producer.beginnings.first();
        return event.at() - begun >= Ledger.TRANSACTION_TIMEOUT.toNanos() || faults.anySince(begun);
    }

    private static void report(Event event, Producer producer, Findings findings) {
        findings.add(
                producer.lastSent == null ? NO_PARTITION : producer.lastSent.partition(),
                -1,
                event.client() + " " + EventWords.of(event) + ", and no fault explains that; librdkafka's log is in "
                        + event.client() + ".txt",
                producer.lastSent,
                event);
    }
}
