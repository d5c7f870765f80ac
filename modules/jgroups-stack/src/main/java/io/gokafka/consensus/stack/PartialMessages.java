package io.gokafka.consensus.stack;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jspecify.annotations.Nullable;

/**
 * Collects the fragments of incomplete messages. Fragments can be lost with a connection and are not retransmitted. They arrive in order,
 * so a gap discards the message immediately. A message whose last fragments are lost is discarded after a timeout, or when its sender
 * leaves.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
final class PartialMessages {
    /** A message is discarded after this long without another fragment. */
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private record Key(Address sender, long id) {}

    private static final class Partial {
        private final List<Message> parts = new ArrayList<>();
        private final long size;
        private long lastAt;

        Partial(long size) {
            this.size = size;
        }
    }

    private final long maxBytes;
    private final LongSupplier nanos;
    private final Map<Key, Partial> partials = new HashMap<>();

    /** @param maxBytes the limit on the total size of one sender's incomplete messages; a single message may exceed it */
    PartialMessages(long maxBytes, LongSupplier nanos) {
        this.maxBytes = maxBytes;
        this.nanos = nanos;
    }

    /**
     * Adds a fragment.
     *
     * @param id the message's ID, unique per sender
     * @param index the fragment's position, from 0
     * @param count the number of fragments in the message
     * @return all fragments once the message is complete, otherwise null
     */
    synchronized Message @Nullable [] add(Message part, long id, int index, int count) {
        Key key = new Key(part.getSrc(), id);
        Partial partial = index == 0 ? begin(key, (long) count * part.getLength()) : partials.get(key);
        if (partial == null) {
            return null;
        }
        if (partial.parts.size() != index) {
            partials.remove(key);
            return null;
        }
        partial.parts.add(part);
        partial.lastAt = nanos.getAsLong();
        if (partial.parts.size() < count) {
            return null;
        }
        partials.remove(key);
        return partial.parts.toArray(Message[]::new);
    }

    private @Nullable Partial begin(Key key, long size) {
        long others = partials.entrySet().stream()
                .filter(e -> e.getKey().sender.equals(key.sender))
                .mapToLong(e -> e.getValue().size)
                .sum();
        if (others > 0 && others + size > maxBytes) {
            return null; // the groups send it again
        }
        Partial partial = new Partial(size);
        partials.put(key, partial);
        return partial;
    }

    /** Discards the messages that have timed out. */
    synchronized void expire() {
        long now = nanos.getAsLong();
        partials.values().removeIf(partial -> now - partial.lastAt > TIMEOUT.toNanos());
    }

    /** Discards the messages of all other senders. */
    synchronized void retain(Collection<Address> senders) {
        partials.keySet().removeIf(key -> !senders.contains(key.sender));
    }

    /** The number of incomplete messages. */
    synchronized int count() {
        return partials.size();
    }
}
