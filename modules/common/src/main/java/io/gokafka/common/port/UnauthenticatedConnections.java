package io.gokafka.common.port;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;

/** A port's unauthenticated connections, and the policy for which one to evict. Not thread-safe. */
final class UnauthenticatedConnections {
    private static final List<ConnectionSlot.Stage> STAGES = List.of(ConnectionSlot.Stage.values());

    private record Bucket(String network, ConnectionSlot.Stage stage) {}

    private final SequencedMap<ConnectionSlot, Bucket> all = new LinkedHashMap<>(); // oldest first
    private final Groups<String, ConnectionSlot> byNetwork = new Groups<>();
    private final Groups<Bucket, ConnectionSlot> byBucket = new Groups<>();
    private final Groups<String, ConnectionSlot> large = new Groups<>();
    private final Map<ConnectionSlot, Long> excessBytes = new HashMap<>();
    private long largeBytes;

    void add(ConnectionSlot connection) {
        byNetwork.add(connection.network(), connection);
        bucket(connection);
    }

    /** Records that a connection has reached another stage. */
    void advanced(ConnectionSlot connection) {
        Bucket before = all.get(connection);
        if (before != null) {
            byBucket.remove(before, connection);
            bucket(connection);
        }
    }

    private void bucket(ConnectionSlot connection) {
        Bucket bucket = new Bucket(connection.network(), connection.stage());
        all.put(connection, bucket);
        byBucket.add(bucket, connection);
    }

    /** Records bytes that a connection has sent beyond what a typical login needs. */
    void addLarge(ConnectionSlot connection, long bytes) {
        if (all.containsKey(connection)) {
            if (!excessBytes.containsKey(connection)) {
                large.add(connection.network(), connection);
            }
            excessBytes.merge(connection, bytes, Long::sum);
            largeBytes += bytes;
        }
    }

    void remove(ConnectionSlot connection) {
        Bucket bucket = all.remove(connection);
        if (bucket == null) {
            return;
        }
        byBucket.remove(bucket, connection);
        byNetwork.remove(connection.network(), connection);
        large.remove(connection.network(), connection);
        largeBytes -= Objects.requireNonNullElse(excessBytes.remove(connection), 0L);
    }

    int count() {
        return all.size();
    }

    long largeBytes() {
        return largeBytes;
    }

    /**
     * The oldest connection in the most crowded stage of the most crowded network. A flood stalls at one stage, which a legitimate client
     * passes quickly, so the flood evicts its own connections even if that client has the same address.
     */
    ConnectionSlot toEvict() {
        String network = byNetwork.largest(byAge()).getFirst().network();
        List<Bucket> buckets =
                STAGES.stream().map(stage -> new Bucket(network, stage)).toList();
        return byBucket.largestOf(buckets, byAge()).getFirst();
    }

    /** Like {@link #toEvict}, among the connections that have sent a lot of data. */
    ConnectionSlot largeToEvict() {
        return large.largest(byAge()).getFirst();
    }

    /** The connections that were accepted at this time or earlier. */
    List<ConnectionSlot> acceptedUntil(long nanos) {
        List<ConnectionSlot> old = new ArrayList<>();
        for (ConnectionSlot connection : all.keySet()) {
            if (connection.acceptedNanos() - nanos > 0) {
                break;
            }
            old.add(connection);
        }
        return old;
    }

    static Comparator<ConnectionSlot> byAge() {
        return Comparator.comparingLong(ConnectionSlot::number);
    }
}
