package io.gokafka.broker.request;

import static io.gokafka.broker.fake.BrokerWorld.SELF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicNames;
import io.gokafka.api.request.BrokerProof;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ElectLeader;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.metadata.ClusterSecret;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.metadata.control.Controller;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.tck.consensus.Await;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What only brokers may ask, and clients that pretend to be one. */
@Timeout(60)
final class BrokerProofTest {
    private static final BrokerId OTHER = new BrokerId("other");
    private static final RequestContext PRETENDER = new RequestContext("__broker", "192.0.2.1:5");

    private final BrokerWorld world = new BrokerWorld();

    @AfterEach
    void close() {
        world.close();
    }

    /** All brokers are upgraded: the cluster has its secret. */
    private ClusterSecret secret() {
        assertTrue(Await.result(world.metadata.raiseLevel(
                FeatureLevel.NEWEST, world.metadata.image().brokers())));
        try (Controller _ = new Controller(world.metadata, world.consensus)) {
            return Await.value(
                    "the cluster has a secret", () -> world.metadata.image().secret());
        }
    }

    private static RequestContext broker(BrokerProof proof) {
        return new RequestContext("__broker", "broker", proof);
    }

    private InitProducer.Result ids(RequestContext context) {
        return Await.result(world.router.submit(new InitProducer(), context));
    }

    private ErrorCode refusal(Request<?> request, RequestContext context) {
        return assertInstanceOf(RequestException.class, Await.failure(world.router.submit(request, context)))
                .code();
    }

    @Test
    void aClientThatCallsItselfABrokerIsAClientWithAnOddName() {
        BrokerProof proof = secret().proofFor(SELF);
        assertEquals(1, ids(PRETENDER).ids());
        assertEquals(
                ids(PRETENDER).producerId() + 1, ids(PRETENDER).producerId(), "they are given like to all clients");
        assertEquals(ClusterMetadata.PRODUCER_IDS, ids(broker(proof)).ids());
        assertEquals(
                ErrorCode.INTERNAL_TOPIC,
                refusal(new CreateTopic(TopicNames.CONSUMER_OFFSETS, 1, 1, Map.of(), false), PRETENDER));
    }

    @Test
    void aProofIsOfNoUseWithAnotherBroker() {
        ClusterSecret secret = secret();
        assertEquals(1, ids(broker(secret.proofFor(OTHER))).ids());
        assertEquals(1, ids(broker(BrokerProof.of(new byte[32]))).ids());
    }

    @Test
    void onlyAProofLetsTheCallerChooseWhoseReplicasAreNeeded() {
        world.createTopic("t", 1);
        Await.until(
                "it is led",
                () -> world.hosted.find("t", 0).orElseThrow().replica().isLeader());
        ElectLeader alone = new ElectLeader("t", 0, true, Optional.of(List.of(SELF)));
        BrokerProof proof = secret().proofFor(SELF);
        assertEquals(ErrorCode.INVALID_REQUEST, refusal(alone, PRETENDER));
        assertEquals(ErrorCode.ELECTION_NOT_NEEDED, refusal(alone, broker(proof)));
    }

    /** The metadata leader leaves out a running broker's replica only if it is damaged. */
    @Test
    void anEmptyReplicaIsNotElectedOverADamagedOne() {
        world.join(OTHER);
        world.createTopic("t", 1, 2);
        world.group("t", 0).follow(Optional.empty());
        ElectLeader withoutOther = new ElectLeader("t", 0, true, Optional.of(List.of(SELF)));

        Throwable refusal = Await.failure(world.router.submit(withoutOther, broker(secret().proofFor(SELF))));

        assertTrue(String.valueOf(refusal.getMessage()).contains("its log is empty"), refusal.getMessage());
    }

    /** Brokers of old versions have no proof: what they ask for must be what the metadata's leader would ask for. */
    @Test
    void duringAnUpgradeNoReplicaThatCanBeReachedIsLeftOut() {
        world.join(OTHER);
        world.createTopic("t", 1, 2);
        ElectLeader withoutOther = new ElectLeader("t", 0, true, Optional.of(List.of(SELF)));
        ElectLeader withBoth = new ElectLeader("t", 0, true, Optional.of(List.of(SELF, OTHER)));
        assertEquals(ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE, refusal(withoutOther, PRETENDER));
        assertEquals(ErrorCode.ELECTION_NOT_NEEDED, refusal(withBoth, PRETENDER));
    }

    @Test
    void theSecretIsInNothingThatMayBeShown() {
        ClusterSecret secret = secret();
        assertEquals("hidden", secret.toString());
        assertEquals("hidden", secret.proofFor(SELF).toString());
        assertFalse(world.metadata.image().toString().contains("[B@"));
        assertTrue(world.metadata.image().toString().contains("secret=Optional[hidden]"));
    }
}
