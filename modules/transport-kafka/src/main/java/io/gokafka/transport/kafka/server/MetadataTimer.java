package io.gokafka.transport.kafka.server;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Tells when a connection's client will refresh its metadata by a timer. kafka-go does so within six seconds, and never because of an error. Its
 * retries of a write last 7.4 seconds, so one refresh that is lost to a stopping broker can fail the write.
 *
 * <p>The connection's reader notes the requests; any thread asks.
 */
final class MetadataTimer {
    /** The default of kafka-go's {@code MetadataTTL}, and a margin. */
    static final Duration INTERVAL = Duration.ofMillis(6_300);

    private final LongSupplier nanos;
    private boolean mayUseTimer;
    private volatile OptionalLong askedAt = OptionalLong.empty();

    MetadataTimer(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** kafka-go does not name itself, but asks for the versions in version 0. Java's client, librdkafka and franz-go use a later version. */
    void note(ApiKeys key, short version) {
        if (key == ApiKeys.API_VERSIONS) {
            mayUseTimer = version == 0;
        } else if (key == ApiKeys.METADATA && mayUseTimer) {
            askedAt = OptionalLong.of(nanos.getAsLong());
        }
    }

    /** Whether the client's last refresh was before a change, and the next refresh is still to be expected. */
    boolean expectsRefresh(Duration sinceChange) {
        return askedAt.stream()
                .map(time -> nanos.getAsLong() - time)
                .anyMatch(age -> age >= sinceChange.toNanos() && age < INTERVAL.toNanos());
    }
}
