package io.gokafka.broker.partition.state;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.limit.Holdings;
import io.gokafka.broker.limit.Shortage;
import io.gokafka.broker.limit.StateLimit;
import io.gokafka.common.topic.KeyStamp;
import java.util.Optional;

/**
 * Limits the idempotency keys that a broker remembers across all partitions, separately from the {@link ProducerBudget}.
 *
 * <ul>
 *   <li>Once a topic's team exceeds its {@link FairShare}, leaders reject new keys. Another 25% of the limit is reserved for partitions
 *       with few keys.
 *   <li>Followers and log replay cannot reject a batch. Above 150% of the limit, large tables stop growing and become incomplete.
 * </ul>
 *
 * <p>Threading: thread-safe.
 */
final class KeyBudget {
    /** Bounds the size of a partition's snapshot, at 22 bytes per key. */
    static final int MAX_PER_PARTITION = 1_000_000;

    /** A partition with fewer keys is not the reason why the budget is full. */
    static final int FEW_KEYS = 100;

    private static final StateLimit.Kind KEYS = new StateLimit.Kind(
            "idempotency-keys",
            "idempotency keys",
            "Send more records per request. Keys expire after about " + (KeyStamp.WINDOW.toMinutes() + 1)
                    + " minutes.");

    private final long max;
    private final FairShare fair;
    private final Holdings keys = new Holdings();
    private final StateLimit limit;

    KeyBudget(long max, FairShare fair) {
        this.max = max;
        this.fair = fair;
        this.limit = new StateLimit(KEYS, () -> (double) keys.total() / max, () -> fair.describeLargest(keys));
    }

    StateLimit limit() {
        return limit;
    }

    long count() {
        return keys.total();
    }

    void add(String topic, int change) {
        keys.add(topic, change);
    }

    /** Throws {@code OVERLOADED} unless a leader may accept a new key for a partition that has {@code held} keys. */
    void admit(String topic, String partition, int held) {
        if (held >= MAX_PER_PARTITION) {
            throw limit.refusal(
                    ErrorCode.OVERLOADED,
                    "a new idempotency key in " + partition,
                    "a partition remembers at most " + MAX_PER_PARTITION + " keys, so the topic needs more partitions");
        }
        Optional<Shortage> shortage = fair.check(topic, 1, max, keys);
        if (shortage.isPresent() && (held >= FEW_KEYS || keys.total() >= max + max / 4)) {
            throw limit.refusal(ErrorCode.OVERLOADED, "a new idempotency key in " + partition, shortage.get(), "keys");
        }
    }

    /** Whether a table with {@code held} keys may store one that is already in the log. */
    boolean hasMemory(int held) {
        return held < FEW_KEYS || keys.total() < max + max / 2;
    }
}
