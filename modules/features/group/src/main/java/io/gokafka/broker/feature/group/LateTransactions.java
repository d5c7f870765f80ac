package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupsState;
import io.gokafka.broker.feature.group.state.PendingOffset;
import io.gokafka.broker.text.Printable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Warns about offsets that have been pending in a transaction for a long time. Until it ends, the group's consumers that ask for stable
 * offsets get none and cannot start reading.
 *
 * <p>Threading: confined to the state's thread.
 */
final class LateTransactions {
    private static final System.Logger LOG = System.getLogger(LateTransactions.class.getName());

    /** The clients' default transaction timeout. */
    static final Duration LATE = Duration.ofMinutes(1);

    /** The maximum number of groups named in one report. */
    private static final int NAMED = 10;

    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final CoordinatorClock clock;
    private long due;

    LateTransactions(CoordinatorClock clock) {
        this.clock = clock;
        this.due = clock.deadline(Duration.ZERO);
    }

    /** Logs the late transactions, at most once a minute. */
    void report(GroupsState state) {
        if (!clock.isPast(due)) {
            return;
        }
        due = clock.deadline(INTERVAL);
        long now = clock.millis();
        List<String> messages = state.groupsPending().stream()
                .flatMap(name -> message(state.group(name), now).stream())
                .limit(NAMED)
                .toList();
        for (String message : messages) {
            LOG.log(System.Logger.Level.WARNING, message);
        }
    }

    /** Logs the offsets that a marker drops because they belong to an earlier transaction of its producer. */
    static void reportDropped(Group group, TransactionMarker marker) {
        long own = OffsetDecisions.transactionOf(group, marker);
        group.pending().of(marker.producerId()).forEach((partition, pending) -> {
            if (pending.transaction() < own) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        TransactionOffsets.dropped(
                                group.name(),
                                partition,
                                pending.offset().offset().offset()));
            }
        });
    }

    private static Optional<String> message(Group group, long now) {
        return group.pending().partitions().stream()
                .filter(partition -> since(oldest(group, partition)) + LATE.toMillis() <= now)
                .findFirst()
                .map(partition -> message(group, partition));
    }

    private static PendingOffset oldest(Group group, TopicPartition partition) {
        return group.pending().of(partition).getFirst();
    }

    private static long since(PendingOffset pending) {
        return pending.offset().offset().commitTime();
    }

    private static String message(Group group, TopicPartition partition) {
        PendingOffset late = oldest(group, partition);
        return "group " + Printable.text(group.name()) + ": consumers cannot resume " + partition
                + " yet: its offset has been pending since " + Instant.ofEpochMilli(since(late))
                + " in a transaction from producer " + late.producerId() + " (epoch " + late.producerEpoch()
                + "). See 'gokafka transactions list'";
    }
}
