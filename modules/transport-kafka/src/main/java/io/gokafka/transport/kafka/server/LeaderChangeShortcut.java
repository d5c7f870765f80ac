package io.gokafka.transport.kafka.server;

import io.gokafka.transport.kafka.api.ParkedFetch;
import java.time.Duration;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a parked fetch from delaying a consumer that follows a change of leader. A connection responds in order, so the consumer's request for
 * metadata, or to validate its position (KIP-320), would wait until the fetch times out. And the consumer usually sends its next fetch before it has
 * read the validation, so the moved partition would sit out that fetch too.
 *
 * <p>For the connection's reader.
 */
final class LeaderChangeShortcut {
    /** Long enough for the consumer to handle the validation's response. */
    private static final Duration AFTER_VALIDATION = Duration.ofMillis(50);

    private boolean hasValidated;

    /** @param parked the connection's long poll, if one is waiting */
    void arrived(ApiKeys request, @Nullable PendingAnswer parked) {
        boolean validates = request == ApiKeys.OFFSET_FOR_LEADER_EPOCH;
        hasValidated |= validates;
        if ((validates || request == ApiKeys.METADATA)
                && parked != null
                && parked.answer() instanceof ParkedFetch<?> fetch) {
            fetch.hurry(Duration.ZERO);
        }
    }

    void dispatched(PendingAnswer pending) {
        if (hasValidated && pending.answer() instanceof ParkedFetch<?> fetch) {
            hasValidated = false;
            fetch.hurry(AFTER_VALIDATION);
        }
    }
}
