package io.gokafka.broker.feature.links.source;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Decides which stored settings to delete. Not thread-safe. */
final class UnusedSettings {
    /** Settings are stored before the record that refers to them is proposed. */
    static final Duration GRACE = Duration.ofMinutes(10);

    private final Map<UUID, Instant> deleteAt = new HashMap<>();

    /** Records that a link refers, or once referred, to these settings. */
    void noteNamed(Set<UUID> named) {
        named.forEach(id -> deleteAt.put(id, Instant.MIN));
    }

    /** The stored settings that a link has stopped referring to, and those that no link has referred to for {@link #GRACE}. */
    Set<UUID> find(Set<UUID> stored, Set<UUID> named, Instant now) {
        noteNamed(named);
        deleteAt.keySet().retainAll(stored);
        Set<UUID> unused = new HashSet<>();
        for (UUID id : stored) {
            if (!named.contains(id) && !now.isBefore(deleteAt.computeIfAbsent(id, _ -> now.plus(GRACE)))) {
                unused.add(id);
            }
        }
        return unused;
    }
}
