package io.gokafka.broker.hosting;

import java.util.HashMap;
import java.util.Map;

/** Divides the rest of a disk's reserve among the followers of tiered partitions that cannot commit without it. Pure. */
final class ReservePlan {
    /**
     * One follower, in bytes.
     *
     * @param missing what the follower must append before its partition can commit; 0 when no leader has named a size
     * @param freeable what the follower frees for certain after the uploads
     */
    record Need(long missing, long freeable) {
        private boolean gainsSpace() {
            return freeable > missing;
        }
    }

    private ReservePlan() {}

    /**
     * The bytes that each follower may append. A part of a follower's missing entries frees nothing, so a follower gets all or none. The smallest
     * needs come first, and the space that their partitions free serves the others.
     *
     * <p>The reserve is kept for the followers that gain space, while any such follower exists. Otherwise all followers may try, because a shared
     * log also frees parts of active segments.
     */
    static <K> Map<K, Long> of(Map<K, Need> needs, long freeBytes) {
        boolean anyGains = needs.values().stream().anyMatch(Need::gainsSpace);
        Map<K, Long> missingBytes = new HashMap<>();
        needs.forEach((key, need) -> {
            if (need.missing() > 0 && (need.gainsSpace() || !anyGains)) {
                missingBytes.put(key, need.missing());
            }
        });
        return smallestFirst(missingBytes, freeBytes);
    }

    private static <K> Map<K, Long> smallestFirst(Map<K, Long> missingBytes, long freeBytes) {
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
