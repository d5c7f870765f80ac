package io.gokafka.transport.kafka.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.access.Rights;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.Session;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.transport.FetchWatch;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.transport.kafka.api.Asked;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.Cleanups;
import io.gokafka.transport.kafka.api.Login;
import io.gokafka.transport.kafka.api.Wire;
import io.gokafka.transport.kafka.api.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.message.FetchRequestData;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a fetch session uses its watch, and when the session closes the watch. */
class SessionWatchTest {
    private static final short VERSION = 12;

    private final AtomicLong now = new AtomicLong();
    private final AtomicInteger openWatches = new AtomicInteger();
    private final List<Fetch> awaited = new CopyOnWriteArrayList<>();
    private final Cleanups cleanups = new Cleanups();
    private final Asked broker = new Asked().with(Fetch.class, SessionWatchTest::nothing);
    private final FetchApi api =
            new FetchApi(broker, new Topics(), new FetchSessions(2, now::get, new Random(1)), 1000);
    private boolean mayRead = true;
    private Runnable duringWait = () -> {};
    private int session;
    private int epoch;

    /** Partition 1 has always changed. */
    private final class Topics implements TopicDirectory, FetchWatch, Rights {
        @Override
        public Optional<TopicDirectory.Topic> find(String name) {
            return World.TOPICS.find(name);
        }

        @Override
        public Optional<TopicDirectory.Topic> find(UUID id) {
            return World.TOPICS.find(id);
        }

        @Override
        public Optional<FetchWatch> watch() {
            openWatches.incrementAndGet();
            return Optional.of(this);
        }

        @Override
        public Set<TopicPartition> await(Fetch changes) {
            awaited.add(changes);
            duringWait.run();
            return Set.of(new TopicPartition("orders", 1));
        }

        @Override
        public void forget(TopicPartition partition) {}

        @Override
        public void close() {
            openWatches.decrementAndGet();
        }

        @Override
        public boolean has(RequestContext client, Right right) {
            return mayRead;
        }

        @Override
        public Optional<Failure> check(RequestContext client, Right right, String request) {
            return Optional.empty();
        }
    }

    private static Fetch.Result nothing(Fetch fetch) {
        return new Fetch.Result(fetch.partitions().stream()
                .map(p -> new Fetch.PartitionResult(p.topic(), p.partition(), Optional.empty(), 0, 0, LogSlice.EMPTY))
                .toList());
    }

    private static List<Integer> partitions(Fetch fetch) {
        return fetch.partitions().stream().map(Fetch.Partition::partition).toList();
    }

    /** Returns the partitions that the broker has read. */
    private List<Integer> fetch(int... changed) {
        var topic = new FetchRequestData.FetchTopic().setTopic("orders");
        for (int partition : changed) {
            topic.partitions().add(new FetchRequestData.FetchPartition().setPartition(partition));
        }
        FetchRequestData request = new FetchRequestData()
                .setSessionId(session)
                .setSessionEpoch(epoch++)
                .setTopics(List.of(topic));
        Call call =
                new Call(VERSION, Wire.CLIENT, "kafka", () -> {}, new Topics(), Login.as(Session.ANONYMOUS), cleanups);
        session = api.answer(request, call).join().sessionId();
        return partitions(broker.all(Fetch.class).getLast());
    }

    @BeforeEach
    void beginSession() {
        assertEquals(List.of(0, 1, 2), fetch(0, 1, 2));
        assertEquals(List.of(1), fetch());
    }

    @Test
    void theWatchStaysAndHearsOnlyOfChanges() {
        assertEquals(List.of(1), fetch(2));
        assertEquals(
                List.of(List.of(0, 1, 2), List.of(2)),
                awaited.stream().map(SessionWatchTest::partitions).toList());
        assertEquals(1, openWatches.get());
    }

    @Test
    void allPartitionsAreReadNowAndThen() {
        now.addAndGet(Duration.ofSeconds(2).toNanos());
        assertEquals(List.of(0, 1, 2), fetch());
        assertEquals(List.of(1), fetch());
    }

    @Test
    void aPartitionThatTheClientMayNotReadIsNotWatched() {
        mayRead = false;
        assertEquals(List.of(0, 1, 2, 3), fetch(3));
        assertEquals(1, awaited.size());
        assertEquals(0, openWatches.get());
    }

    @Test
    void allPartitionsAreReadAfterAnError() {
        broker.failing(ErrorCode.NO_LEADER);
        fetch();
        broker.with(Fetch.class, SessionWatchTest::nothing);
        assertEquals(List.of(0, 1, 2), fetch());
        assertEquals(List.of(1), fetch());
        assertEquals(1, openWatches.get());
    }

    @Test
    void theWatchEndsWhenItsConnectionClosesDuringAWait() {
        duringWait = cleanups::run;
        fetch();
        assertEquals(0, openWatches.get());
    }

    @Test
    void theWatchEndsWithItsConnectionAndWithItsSession() {
        cleanups.run();
        assertEquals(0, openWatches.get());
        assertEquals(List.of(1), fetch());
        epoch = -1;
        fetch(0);
        assertEquals(0, openWatches.get());
    }
}
