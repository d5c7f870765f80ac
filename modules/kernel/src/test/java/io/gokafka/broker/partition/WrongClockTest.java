package io.gokafka.broker.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.Isolation;
import io.gokafka.broker.clock.Machines;
import io.gokafka.broker.fake.TestBatches;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A leader that starts with a clock that is a year ahead, beside one broker with a right clock. */
final class WrongClockTest {
    private final PartitionWorld world = new PartitionWorld();
    private final Machines machines = new Machines(2, world.now());

    @AfterEach
    void close() {
        world.close();
    }

    private void produceAndStartAhead(String setting) {
        world.configure(Map.of(setting, "600000", "message.timestamp.type", "LogAppendTime"));
        world.produced(TestBatches.plain("a"));
        machines.get(0).ahead = Machines.YEAR;
        world.goBy(machines.get(0).clock);
    }

    private void assertMovesAfterTenMinutes(LongSupplier offset) {
        assertEquals(0, offset.getAsLong(), "before a comparison");
        machines.pass(Duration.ofMinutes(9));
        assertEquals(0, offset.getAsLong(), "while the clocks disagree");
        machines.pass(Duration.ofMinutes(2));
        assertEquals(1, offset.getAsLong());
    }

    @Test
    void retentionDeletesAtTheRightTime() {
        produceAndStartAhead("retention.ms");
        assertMovesAfterTenMinutes(() -> {
            world.partition().maintain();
            return world.partition().deletableBelow();
        });
    }

    @Test
    void aDelayedRecordIsDeliveredAtTheRightTime() {
        produceAndStartAhead("delivery.delay.ms");
        assertMovesAfterTenMinutes(() -> world.partition().reader().end(Isolation.READ_UNCOMMITTED));
    }
}
