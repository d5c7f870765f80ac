package io.gokafka.broker.feature.backups.store;

import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.transfer.PortableState;
import java.util.Map;
import java.util.TreeMap;

/**
 * When users were last deleted, so that a restore does not revive their old certificates and tokens. The times are stored among a {@link
 * Manifest}'s states, where the previous release ignores them. Pure.
 */
public final class UserDeletions {
    private static final String KIND = "user-deletions";

    private UserDeletions() {}

    /** Adds the times, in epoch milliseconds by user, to the states of a new backup. */
    public static void addTo(Map<String, Map<String, byte[]>> states, Map<String, Long> deletions) {
        if (!deletions.isEmpty()) {
            ByteWriter out = new ByteWriter().number(deletions.size());
            new TreeMap<>(deletions).forEach((user, millis) -> out.text(user).number(millis));
            states.put(KIND, Map.of(PortableState.WHOLE, out.toBytes()));
        }
    }

    /** The times in a backup, in epoch milliseconds by user. */
    public static Map<String, Long> of(Manifest manifest) {
        Map<String, Long> deletions = new TreeMap<>();
        byte[] stored = manifest.states().getOrDefault(KIND, Map.of()).get(PortableState.WHOLE);
        if (stored != null) {
            ByteReader in = new ByteReader(stored);
            for (int left = in.length(); left > 0; left--) {
                deletions.put(in.text(), in.number());
            }
        }
        return deletions;
    }
}
