package io.gokafka.broker.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Feature;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** This broker leads the metadata; another one is a member, or not. */
@Timeout(60)
final class LevelUpgradeTest {
    private static final BrokerId OTHER = new BrokerId("other");
    private static final int NEWEST = FeatureLevel.NEWEST.number();

    private final BrokerWorld world = BrokerWorld.atLevel(FeatureLevel.NONE);
    private final AtomicInteger asked = new AtomicInteger();

    /** What the other one says when it is asked. */
    private volatile Optional<DescribeBroker.Result> other = Optional.empty();

    @AfterEach
    void close() {
        world.close();
    }

    private final class Other implements ClientTransport, Requests {
        @Override
        public Requests broker(HostPort address) {
            return this;
        }

        @Override
        @SuppressWarnings("unchecked") // the one kind of request that is made
        public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
            asked.incrementAndGet();
            return other.map(answer -> CompletableFuture.completedFuture((R) answer))
                    .orElseGet(() ->
                            CompletableFuture.failedFuture(new RequestException(ErrorCode.UNAVAILABLE, "it is down")));
        }

        @Override
        public void close() {
            // there is nothing
        }
    }

    private static DescribeBroker.Result says(BrokerId who, List<Feature> features) {
        BrokerInfo info = new BrokerInfo(who, 2, Map.of(), true);
        return new DescribeBroker.Result(info, "1", List.of(), Duration.ZERO, 0, 0, 0, features, List.of());
    }

    private static List<Feature> knows(int level) {
        return List.of(new Feature(Feature.LEVEL, 0, level, 0));
    }

    private LevelUpgrade start() {
        return start(false);
    }

    private LevelUpgrade start(boolean hold) {
        Peers peers = new Peers(BrokerInfo.RAFT, new Other(), world.metadata::image);
        return new LevelUpgrade(BrokerWorld.SELF, world.metadata, peers, hold, Duration.ofMillis(5));
    }

    private void awaitRaised() {
        Await.until("the level is raised", () -> world.metadata.image().level().equals(FeatureLevel.NEWEST));
    }

    /** The second question comes after all that followed from the first answer. */
    private void assertStaysBehind(Optional<DescribeBroker.Result> answer) {
        other = answer;
        int before = asked.get();
        Await.until("it was asked twice", () -> asked.get() > before + 2);
        assertEquals(FeatureLevel.NONE, world.metadata.image().level());
    }

    @Test
    void aBrokerThatIsAloneRaisesTheLevelByItself() {
        try (LevelUpgrade _ = start()) {
            awaitRaised();
        }
        assertEquals(0, asked.get());
    }

    @Test
    void theLeadersHoldKeepsTheLevel() {
        world.join(OTHER);
        try (LevelUpgrade _ = start(true)) {
            assertStaysBehind(Optional.of(says(OTHER, knows(NEWEST))));
        }
    }

    @Test
    void theHoldOfAnotherBrokerKeepsTheLevelUntilTheHoldEnds() {
        world.join(OTHER);
        try (LevelUpgrade _ = start()) {
            Feature hold = new Feature(Feature.LEVEL_HOLD, 0, 1, 1);
            assertStaysBehind(Optional.of(says(OTHER, List.of(knows(NEWEST).getFirst(), hold))));

            other = Optional.of(says(OTHER, knows(NEWEST)));
            awaitRaised();
        }
    }

    @Test
    void theLevelWaitsForTheLastBroker() {
        world.join(OTHER);
        try (LevelUpgrade _ = start()) {
            assertStaysBehind(Optional.empty()); // it is down
            assertStaysBehind(Optional.of(says(OTHER, List.of()))); // it knows of no levels
            assertStaysBehind(Optional.of(says(OTHER, knows(FeatureLevel.BASE.number() - 1))));
            assertStaysBehind(Optional.of(says(new BrokerId("stranger"), knows(NEWEST))));
            other = Optional.of(says(OTHER, knows(NEWEST - 1)));
            Await.until(
                    "the level is what both know",
                    () -> world.metadata.image().level().number() == NEWEST - 1);
            other = Optional.of(says(OTHER, knows(NEWEST + 1)));
            awaitRaised();
        }
    }
}
