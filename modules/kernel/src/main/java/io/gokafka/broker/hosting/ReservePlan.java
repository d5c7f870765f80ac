package io.gokafka.broker.hosting;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/** Divides the rest of a disk's reserve among the followers of tiered partitions that cannot commit without it. Pure. */
final class ReservePlan {
    /**
     * One follower, in bytes.
     *
     * @param missing what the follower must append before its partition can commit; empty when the leader has not answered
     * @param freeable what the follower frees for certain after the uploads
     */
    record Need(OptionalLong missing, long freeable) {
        private boolean mayBeBlocked() {
            return missing.isEmpty() || missing.getAsLong() > 0;
        }

        private boolean gainsSpace() {
            return freeable > missing.orElse(0);
        }
    }

    private ReservePlan() {}

    /**
     * The bytes that each follower may append. A part of a follower's missing entries frees nothing, so a follower gets all or none. The smallest
     * needs come first, and the space that their partitions free serves the others.
     *
     * <p>The reserve is kept for the blocked followers that gain space, while any such follower exists. Otherwise all followers may try, because a shared
     * log also frees parts of active segments.
     */
    static <K> Map<K, Long> of(Map<K, Need> needs, long freeBytes) {
        boolean anyGains = needs.values().stream().anyMatch(need -> need.mayBeBlocked() && need.gainsSpace());
        Map<K, Long> missingBytes = new HashMap<>();
        needs.forEach((key, need) -> {
            long missing = need.missing().orElse(0);
            if (missing > 0 && (need.gainsSpace() || !anyGains)) {
                missingBytes.put(key, missing);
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
