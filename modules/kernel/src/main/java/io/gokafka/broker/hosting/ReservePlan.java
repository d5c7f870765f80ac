package io.gokafka.broker.hosting;

import java.util.HashMap;
import java.util.Map;

/** Divides the rest of a disk's reserve among the followers of tiered partitions that cannot commit without it. Pure. */
final class ReservePlan {
    private ReservePlan() {}

    /**
     * The bytes that each follower may append. A part of a follower's missing entries frees nothing, so a follower gets all or none. The smallest
     * needs come first, and the space that their partitions free serves the others.
     */
    static <K> Map<K, Long> of(Map<K, Long> missingBytes, long freeBytes) {
        Map<K, Long> allowed = new HashMap<>();
        long left = freeBytes;
        for (Map.Entry<K, Long> need : missingBytes.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .toList()) {
            if (need.getValue() <= left) {
                allowed.put(need.getKey(), need.getValue());
                left -= need.getValue();
            }
        }
        return allowed;
    }
}
