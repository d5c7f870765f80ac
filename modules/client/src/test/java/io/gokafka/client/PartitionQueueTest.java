package io.gokafka.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.common.time.Deadline;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PartitionQueueTest {
    private static final ProducerConfig CONFIG = ProducerConfig.defaults();

    private final PartitionQueue queue = new PartitionQueue(CONFIG);
    private final Deadline deadline = Deadline.in(CONFIG.deliveryTimeout());

    private void append(Deadline until) {
        var _ = queue.append(ProducerRecord.of("t", "a"), 0, 10, 10, 1 << 20, until);
    }

    /** Sends the only batch, and answers it. */
    private ProducerBatch answered(AppendOutcome answer) throws InterruptedException {
        append(deadline);
        ProducerBatch batch =
                assertInstanceOf(SenderStep.Transmit.class, queue.next(false)).batch();
        queue.answered(batch, queue.begin(batch).orElseThrow(), answer);
        return batch;
    }

    @Test
    void batchWhoseFuturesAreBeingCompletedIsStillWaitedFor() throws InterruptedException {
        ProducerBatch batch = answered(new AppendOutcome.Appended(0, -1));
        assertInstanceOf(SenderStep.Acknowledge.class, queue.next(false));
        assertEquals(Optional.of(batch), queue.sendNow());
    }

    @Test
    void batchWhoseFuturesAreBeingFailedIsStillWaitedFor() throws InterruptedException {
        ProducerBatch batch = answered(AppendOutcome.Failed.definite(Failure.of(ErrorCode.CORRUPT_BATCH, "damaged")));
        assertInstanceOf(SenderStep.Recover.class, queue.next(false));
        queue.removeOldest();
        assertEquals(Optional.of(batch), queue.sendNow());
    }

    @Test
    void recordThatComesMuchLaterDoesNotShareTheDeadlineOfTheFirst() {
        Deadline soon = new Deadline(deadline.nanos() + 1_000_000);
        Deadline late = new Deadline(
                deadline.nanos() + Deadline.nanosOf(CONFIG.deliveryTimeout().dividedBy(8)));
        append(deadline);
        append(soon);
        assertEquals(deadline, queue.sendNow().orElseThrow().deadline());
        append(late);
        assertEquals(late, queue.sendNow().orElseThrow().deadline());
    }
}
