package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.cluster.Blocking;
import io.gokafka.client.cluster.Caller;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Looks up the offsets to read from, on background threads.
 *
 * <p>Confined to the consumer's thread.
 */
final class PositionFinder {
    /** How often to retry for offsets that an open transaction is changing. */
    private static final long UNSTABLE_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ConsumerConfig config;
    private final Caller caller;
    private final Consumer<ConsumerEvent> events;
    private final Map<String, UUID> firstRead = new ConcurrentHashMap<>();

    PositionFinder(ConsumerConfig config, Caller caller, Consumer<ConsumerEvent> events) {
        this.config = config;
        this.caller = caller;
        this.events = events;
    }

    private record Lookup(PartitionState state, int generation, StartRule rule) {
        TopicPartition partition() {
            return state.partition();
        }
    }

    /** Records the ID of the topic that a fetch read. */
    void noteRead(String topic, UUID id) {
        firstRead.putIfAbsent(topic, id);
    }

    /** Starts looking up the unknown positions. */
    void position(Collection<PartitionState> partitions) {
        List<Lookup> committed = new ArrayList<>();
        for (PartitionState state : partitions) {
            Optional<StartRule> rule = state.rule();
            if (rule.isEmpty() || !state.needsPosition()) {
                continue;
            }
            state.begin();
            Lookup lookup = new Lookup(state, state.generation(), rule.get());
            if (isCommitted(lookup.rule()) && config.group().isPresent()) {
                committed.add(lookup);
            } else {
                start(lookup, () -> offset(lookup));
            }
        }
        if (!committed.isEmpty()) {
            Thread.startVirtualThread(() -> readCommitted(config.group().orElseThrow(), committed));
        }
    }

    private void readCommitted(String group, List<Lookup> lookups) {
        List<TopicPartition> partitions =
                lookups.stream().map(Lookup::partition).toList();
        FetchOffsets.Result known;
        try {
            known = caller.ask(new FetchOffsets(group, Optional.of(partitions), Optional.empty(), true));
            if (!known.unstable().isEmpty()) {
                Blocking.pause(UNSTABLE_PAUSE_NANOS, "an open transaction");
            }
        } catch (RuntimeException e) {
            lookups.forEach(l -> events.accept(new ConsumerEvent.NotPositioned(l.state(), l.generation(), e)));
            return;
        }
        for (Lookup lookup : lookups) {
            CommittedOffset found = known.offsets().get(lookup.partition());
            if (known.unstable().contains(lookup.partition())) {
                events.accept(new ConsumerEvent.Undecided(lookup.state(), lookup.generation()));
            } else if (found == null || found.offset() < 0) {
                start(lookup, () -> offset(lookup));
            } else {
                events.accept(new ConsumerEvent.Positioned(lookup.state(), lookup.generation(), found.offset()));
            }
        }
    }

    private static boolean isCommitted(StartRule rule) {
        return rule instanceof StartRule.Committed || rule instanceof StartRule.Resume;
    }

    private void start(Lookup lookup, LongSupplier offset) {
        Thread.startVirtualThread(() -> {
            ConsumerEvent event;
            try {
                event = new ConsumerEvent.Positioned(lookup.state(), lookup.generation(), offset.getAsLong());
            } catch (RuntimeException e) {
                event = new ConsumerEvent.NotPositioned(lookup.state(), lookup.generation(), e);
            }
            events.accept(event);
        });
    }

    private long offset(Lookup lookup) {
        return switch (lookup.rule()) {
            case StartRule.Earliest() -> earliest(lookup.partition());
            case StartRule.Latest() -> latest(lookup.partition());
            case StartRule.Committed() -> configured(lookup.partition());
            case StartRule.Resume(long otherwise) -> otherwise;
            case StartRule.Recheck(long offset, boolean isSought) -> recheck(lookup.partition(), offset, isSought);
        };
    }

    private long recheck(TopicPartition partition, long offset, boolean isSought) {
        long first = earliest(partition);
        long end = latest(partition);
        if (offset >= first && offset <= end) {
            return offset;
        }
        if (isSought) {
            throw new RequestException(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    "offset " + offset + " of " + partition + " is out of range: valid offsets are " + first + " to "
                            + end);
        }
        return config.startFrom() == StartFrom.EARLIEST ? first : end;
    }

    private long configured(TopicPartition partition) {
        return config.startFrom() == StartFrom.EARLIEST || wasRecreated(partition.topic())
                ? earliest(partition)
                : latest(partition);
    }

    /** Every record in a re-created topic is newer than this consumer's start. */
    private boolean wasRecreated(String topic) {
        UUID first = firstRead.get(topic);
        return first != null && !first.equals(caller.topic(topic, false).id());
    }

    private long earliest(TopicPartition partition) {
        return offset(partition, new ListOffsets.Query.Earliest());
    }

    private long latest(TopicPartition partition) {
        return offset(partition, new ListOffsets.Query.Latest());
    }

    private long offset(TopicPartition partition, ListOffsets.Query query) {
        ListOffsets request =
                new ListOffsets(partition.topic(), partition.partition(), query, Fetch.ANY_TERM, config.isolation());
        return caller.ask(request).offset();
    }
}
