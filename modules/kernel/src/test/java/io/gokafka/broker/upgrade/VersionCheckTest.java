package io.gokafka.broker.upgrade;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Feature;
import io.gokafka.api.request.InternalCall;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.common.request.DescribeFounding;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

final class VersionCheckTest {
    private static final BrokerId OTHER = new BrokerId("other");
    private static final HostPort ADDRESS = new HostPort("127.0.0.1", 1);
    private static final String CLUSTER = "cluster";
    private static final String TOO_OLD = "broker 'other' at 127.0.0.1:1 is too old for a rolling upgrade";
    private static final int BASE = FeatureLevel.BASE.number();
    private static final Feature HOLD = new Feature(Feature.LEVEL_HOLD, 0, 1, 1);

    /** The other broker's response, or error code, for each request type. Anything else is unavailable. */
    private final Map<Class<?>, Object> responses = new ConcurrentHashMap<>();

    private final VersionCheck check = new VersionCheck(new Other());

    @Test
    void aMemberThatIsDownDoesNotPreventStartup() {
        assertAccepted();
    }

    @Test
    void aServingMemberFromBeforeThePreviousReleaseIsRefused() throws InterruptedException {
        serves(CLUSTER);
        assertRefused(TOO_OLD);
        serves(CLUSTER, new Feature(Feature.LEVEL, 0, BASE - 1, BASE - 1));
        assertRefused(TOO_OLD);
        assertThrows(ConfigException.class, () -> check.checkBeforeJoin(ADDRESS));
        assertEquals(List.of(OTHER), check.tooOld(CLUSTER, Map.of(OTHER, ADDRESS)));
    }

    @Test
    void anOldBrokerOfAnotherClusterIsIgnored() {
        serves("another");
        assertAccepted();
        responses.clear();
        starts("another");
        assertAccepted();
    }

    @Test
    void thePreviousReleaseIsOnlyRefusedAtALowerHeldLevel() {
        serves(CLUSTER, new Feature(Feature.LEVEL, 0, BASE, BASE), HOLD);
        assertAccepted();
        serves(CLUSTER, new Feature(Feature.LEVEL, 0, BASE, 11));
        assertAccepted();
        serves(CLUSTER, new Feature(Feature.LEVEL, 0, BASE, 11), HOLD);
        assertRefused("serves at feature level 11, which hold-feature-level is holding");
    }

    @Test
    void aMemberBehindItsGateIsAccepted() {
        serves(CLUSTER, new Feature(Feature.LEVEL, BASE, FeatureLevel.NEWEST.number(), 11), HOLD);
        assertAccepted();
    }

    @Test
    void anOldMemberThatWaitsForAMajorityIsRefused() throws InterruptedException {
        responses.put(DescribeFounding.class, ErrorCode.UNSUPPORTED);
        assertRefused(TOO_OLD);
        starts(CLUSTER);
        assertRefused(TOO_OLD);
        responses.put(InternalCall.class, ErrorCode.UNSUPPORTED);
        assertRefused(TOO_OLD);
        offers(BASE - 1);
        assertRefused(TOO_OLD);
    }

    @Test
    void aCurrentMemberThatWaitsForAMajorityIsAccepted() throws InterruptedException {
        starts(CLUSTER);
        offers(BASE);
        assertAccepted();
        offers(11); // the previous release with hold-feature-level
        assertAccepted();
        responses.put(InternalCall.class, ErrorCode.TIMEOUT);
        assertAccepted();
    }

    private void serves(String cluster, Feature... features) {
        BrokerInfo info = new BrokerInfo(OTHER, 2, Map.of(), true);
        responses.put(
                DescribeBroker.class,
                new DescribeBroker.Result(info, "1", List.of(), Duration.ZERO, 0, 0, 0, List.of(features), List.of()));
        responses.put(
                Metadata.class,
                new Metadata.Result(
                        cluster, List.of(info), Optional.empty(), List.of(), List.of(), Map.of(), Map.of(), ""));
    }

    private void starts(String cluster) {
        responses.put(
                DescribeFounding.class,
                new DescribeFounding.Result(
                        new DescribeFounding.Founder(OTHER, new UUID(1, 2), Map.of()),
                        Optional.of(cluster),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        false));
    }

    private void offers(int level) throws InterruptedException {
        InternalCall call = new InternalCall(LevelOffer.KIND.name(), new byte[0]);
        responses.put(
                InternalCall.class,
                LevelOffer.KIND.serve(call, RequestContext.LOCAL, (_, _) -> new LevelOffer(OTHER, level)));
    }

    private void assertAccepted() {
        assertDoesNotThrow(() -> check.checkMembers(CLUSTER, Map.of(OTHER, ADDRESS)));
    }

    private void assertRefused(String words) {
        ConfigException refusal =
                assertThrows(ConfigException.class, () -> check.checkMembers(CLUSTER, Map.of(OTHER, ADDRESS)));
        assertTrue(refusal.toString().contains(words), refusal::toString);
    }

    private final class Other implements ClientTransport, Requests {
        @Override
        public Requests broker(HostPort address) {
            return this;
        }

        @Override
        @SuppressWarnings("unchecked") // the test pairs each request type with its response
        public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
            Object response = responses.getOrDefault(request.getClass(), ErrorCode.UNAVAILABLE);
            return response instanceof ErrorCode code
                    ? CompletableFuture.failedFuture(new RequestException(code, "rejected"))
                    : CompletableFuture.completedFuture((R) response);
        }

        @Override
        public void close() {}
    }
}
