package io.gokafka.broker.hosting;

import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that this broker is to keep and that do not work here, with the reasons.
 *
 * <p>Threading: safe for use by several threads; the {@link PartitionHost} alone changes it.
 */
public final class Absences {
    private final Map<PartitionKey, Absence> byKey = new ConcurrentHashMap<>();
    private volatile Runnable onChange = () -> {};

    /** All of them, as they are now or change meanwhile. */
    public Map<PartitionKey, Absence> all() {
        return Map.copyOf(byKey);
    }

    /** Whether all partitions work. */
    public boolean isEmpty() {
        return byKey.isEmpty();
    }

    /** That of a partition, if it does not work. */
    public Optional<Absence> find(PartitionKey key) {
        return Optional.ofNullable(byKey.get(key));
    }

    /** How many do not work, those that are being opened among them. */
    int size() {
        return byKey.size();
    }

    boolean has(PartitionKey key) {
        return byKey.containsKey(key);
    }

    /** Is told, on the thread of who changes them, that others are {@linkplain Absence#isMissing missing}; it must not block. */
    void onChange(Runnable listener) {
        onChange = listener;
    }

    void begin(PartitionKey key, Absence why) {
        Absence before = byKey.put(key, why);
        if (!why.equals(before) && (why.isMissing() || isMissing(before))) {
            onChange.run();
        }
    }

    void end(PartitionKey key) {
        if (isMissing(byKey.remove(key))) {
            onChange.run();
        }
    }

    private static boolean isMissing(@Nullable Absence absence) {
        return absence != null && absence.isMissing();
    }
}
