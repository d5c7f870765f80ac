package io.gokafka.transport.kafka.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.source.SourceBroker;
import io.gokafka.api.source.SourceException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DescribedBrokerTest {
    private static final String OPEN = "allow.everyone.if.no.acl.found";
    private static final String AUTHORIZER = "authorizer.class.name";

    @Test
    void aHiddenOrMissingValueIsNotTakenForTheDefault() {
        SourceBroker hiding = new DescribedBroker(Map.of(AUTHORIZER, "A"), Set.of(OPEN, "super.users")).toBroker();
        assertEquals(SourceBroker.WithoutAcl.HIDDEN, hiding.withoutAcl());
        assertEquals(Optional.empty(), hiding.superUsers());
        assertEquals(SourceBroker.WithoutAcl.DENIED, of(Map.of(AUTHORIZER, "A")).withoutAcl());
        assertEquals(
                SourceBroker.WithoutAcl.ALLOWED,
                of(Map.of(AUTHORIZER, "A", OPEN, "true")).withoutAcl());
        assertEquals(
                SourceBroker.WithoutAcl.NO_AUTHORIZER,
                of(Map.of(AUTHORIZER, "")).withoutAcl());
        assertThrows(SourceException.Refused.class, () -> of(Map.of("num.partitions", "1")));
    }

    @Test
    void eachListenerOfClientsHasItsProtocolAndMechanisms() {
        assertEquals(
                List.of(
                        new SourceBroker.Listener("IAM", "SASL_SSL", Set.of("AWS_MSK_IAM")),
                        new SourceBroker.Listener("SSL", "SSL", Set.of())),
                of(Map.of(
                                AUTHORIZER,
                                "",
                                "listeners",
                                "iam://:1, SSL://[::]:2,C://:3",
                                "controller.listener.names",
                                "C",
                                "listener.security.protocol.map",
                                "IAM:SASL_SSL",
                                "sasl.enabled.mechanisms",
                                "GSSAPI",
                                "listener.name.iam.sasl.enabled.mechanisms",
                                "AWS_MSK_IAM"))
                        .listeners());
    }

    @ParameterizedTest
    @CsvSource({"'INTERNAL://:1,CLIENTS://:2', CLIENTS", "INTERNAL://:1, INTERNAL"})
    void theInterBrokerListenerIsForClientsOnlyIfThereIsNoOther(String listeners, String ofClients) {
        SourceBroker broker =
                of(Map.of(AUTHORIZER, "", "listeners", listeners, "inter.broker.listener.name", "internal"));

        assertEquals(
                List.of(ofClients),
                broker.listeners().stream().map(SourceBroker.Listener::name).toList());
    }

    @Test
    void anotherGokafkaIsReadByItsOwnSettings() {
        SourceBroker broker = of(Map.of(
                "kafka-addr",
                "a:1",
                "security",
                "required",
                "super-users",
                "admin;User:ops",
                "listeners",
                "SASL_SSL://a:1",
                "sasl.enabled.mechanisms",
                "PLAIN,OAUTHBEARER"));
        assertEquals(SourceBroker.WithoutAcl.DENIED, broker.withoutAcl());
        assertEquals(Optional.of(Set.of("admin", "ops")), broker.superUsers());
        assertEquals(Set.of("PLAIN"), broker.listeners().getFirst().mechanisms());
    }

    private static SourceBroker of(Map<String, String> values) {
        return new DescribedBroker(values, Set.of()).toBroker();
    }
}
