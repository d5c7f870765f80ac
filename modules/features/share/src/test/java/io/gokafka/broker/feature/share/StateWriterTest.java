package io.gokafka.broker.feature.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareState;
import io.gokafka.common.request.WriteShareStates;
import io.gokafka.common.request.WriteShareStates.Outcome;
import io.gokafka.common.request.WriteShareStates.Write;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class StateWriterTest {
    private record Counted(Write write, AtomicInteger settled, AtomicInteger late) implements StateWriter.Pending {
        @Override
        public void settled(Outcome outcome) {
            settled.incrementAndGet();
        }

        @Override
        public void late(Failure why) {
            late.incrementAndGet();
        }

        @Override
        public boolean isWanted() {
            return true;
        }
    }

    @Test
    void sentAndQueuedWritesAreLateAfterFiveSecondsWhileTheCoordinatorIsSilent() {
        CountDownLatch silence = new CountDownLatch(1);
        AtomicInteger requests = new AtomicInteger();
        AtomicLong nanos = new AtomicLong();
        StateWriter writer = new StateWriter(
                (request, _) -> {
                    requests.incrementAndGet();
                    silence.await();
                    return new WriteShareStates.Result(
                            Collections.nCopies(request.writes().size(), Outcome.STORED));
                },
                fault -> new RequestException(ErrorCode.INTERNAL, fault.toString()),
                nanos::get);
        Counted counted = new Counted(
                new Write(Moments.KEY, 1, 1, List.of(), 0, 0, 0, 0), new AtomicInteger(), new AtomicInteger());
        for (int sent : List.of(1, 2, 3)) {
            writer.add(counted);
            Await.until("the write is sent", () -> requests.get() == sent);
        }
        nanos.set(Duration.ofSeconds(1).toNanos());
        writer.add(counted);

        nanos.set(Duration.ofSeconds(5).toNanos());
        writer.tick();
        assertEquals(3, counted.late.get());
        nanos.set(Duration.ofSeconds(6).toNanos());
        writer.tick();
        assertEquals(4, counted.late.get());
        silence.countDown();
        Await.until("the late writes are stored", () -> counted.settled.get() == 4);
    }

    /** A request that the coordinator refuses for its size would be repeated for ever, and hold up the writes of other groups. */
    @Test
    void longNamesDoNotMakeARequestLarge() {
        String group = "g".repeat(32_000);
        Write write = new Write(new ShareState.Key(group, Moments.KEY.topicId(), 0), 1, 1, List.of(), 0, 0, 0, 0);
        CountDownLatch queued = new CountDownLatch(1);
        AtomicInteger mostWrites = new AtomicInteger();
        AtomicInteger settled = new AtomicInteger();
        StateWriter writer = new StateWriter(
                (request, _) -> {
                    queued.await();
                    mostWrites.accumulateAndGet(request.writes().size(), Math::max);
                    return new WriteShareStates.Result(
                            Collections.nCopies(request.writes().size(), Outcome.STORED));
                },
                fault -> new RequestException(ErrorCode.INTERNAL, fault.toString()),
                () -> 0);
        for (int i = 0; i < 600; i++) {
            writer.add(new Counted(write, settled, new AtomicInteger()));
        }
        queued.countDown();
        Await.until("all writes are stored", () -> settled.get() == 600);
        assertTrue(mostWrites.get() * group.length() < 1 << 20, mostWrites + " writes in one request");
    }
}
