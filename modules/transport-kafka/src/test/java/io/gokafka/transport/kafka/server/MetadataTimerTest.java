package io.gokafka.transport.kafka.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

final class MetadataTimerTest {
    @Test
    void clientThatMissesItsRefreshIsNotWaitedFor() {
        AtomicLong nanos = new AtomicLong();
        MetadataTimer timer = new MetadataTimer(nanos::get);
        timer.note(ApiKeys.API_VERSIONS, (short) 0);
        timer.note(ApiKeys.METADATA, (short) 8);

        nanos.set(Duration.ofSeconds(6).toNanos());
        assertTrue(timer.expectsRefresh(Duration.ofSeconds(1)));
        nanos.set(MetadataTimer.INTERVAL.toNanos());
        assertFalse(timer.expectsRefresh(Duration.ofSeconds(1)));
    }
}
