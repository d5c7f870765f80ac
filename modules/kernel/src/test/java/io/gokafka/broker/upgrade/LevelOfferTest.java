package io.gokafka.broker.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.Requests;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.common.request.DescribeFounding;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LevelOfferTest {
    private static final BrokerId A = new BrokerId("a");
    private static final BrokerId B = new BrokerId("b");
    private static final BrokerId C = new BrokerId("c");

    /** By their hosts. No router is open, as before the founding. */
    private final Map<String, RequestRouter> brokers =
            Map.of("b", new RequestRouter(() -> false), "c", new RequestRouter(() -> false));

    private RequestRouter at(String host) {
        return Objects.requireNonNull(brokers.get(host));
    }

    private void offers(String host, BrokerId broker, boolean holds) {
        at(host).addEarly(LevelOffer.KIND, (_, _) -> LevelOffer.of(broker, holds));
    }

    private FeatureLevel level(boolean holds) {
        ClientTransport connections = new ClientTransport() {
            @Override
            public Requests broker(HostPort address) {
                return at(address.host());
            }

            @Override
            public void close() {}
        };
        return LevelOffer.of(A, holds)
                .among(
                        Stream.of(A, B, C)
                                .map(id -> new DescribeFounding.Founder(
                                        id, UUID.randomUUID(), Map.of("grpc", new HostPort(id.value(), 1))))
                                .toList(),
                        connections,
                        "grpc");
    }

    @Test
    void theNewestLevelNeedsTheOfferOfEachFounder() {
        offers("b", B, false);
        assertEquals(FeatureLevel.BASE, level(false), "c does not respond");
        offers("c", C, false);
        assertEquals(FeatureLevel.NEWEST, level(false));
        assertEquals(FeatureLevel.BASE, level(true));
    }

    @Test
    void anyFounderCanHoldTheLevel() {
        offers("b", B, true);
        offers("c", C, false);
        assertEquals(FeatureLevel.BASE, level(false));
    }

    @Test
    void anotherBrokerAtAFoundersAddressDoesNotCount() {
        offers("b", B, false);
        offers("c", B, false);
        assertEquals(FeatureLevel.BASE, level(false));
    }
}
