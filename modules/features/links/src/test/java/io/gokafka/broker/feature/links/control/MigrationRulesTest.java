package io.gokafka.broker.feature.links.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.source.SourceBroker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MigrationRulesTest {
    private static final List<String> TOPICS = List.of("open", "paid", "read", "denied");

    @Test
    void onlyATopicThatWasOpenAndHasNoUserHereIsLocked() {
        Acl paid = Acl.allow("pay", Operation.ALL, ResourceType.TOPIC, "pa*");
        List<Acl> there = List.of(
                paid,
                Acl.allow("x", Operation.READ, ResourceType.TOPIC, "denied").denied());
        List<Acl> here = List.of(
                paid,
                Acl.allow("ann", Operation.READ, ResourceType.TOPIC, "read"),
                Acl.allow("monitor", Operation.DESCRIBE, ResourceType.TOPIC, "*"));
        ClosedResources open = new ClosedResources(Optional.of("It is open."), there, here);
        assertEquals(List.of("open"), open.lockedTopics(TOPICS));
        assertEquals(List.of("open", "read"), open.closed(ResourceType.TOPIC, Operation.WRITE, TOPICS));

        ClosedResources uncopied = new ClosedResources(Optional.empty(), there, List.of());
        assertEquals(List.of(), uncopied.lockedTopics(TOPICS));
        assertEquals(List.of("paid"), uncopied.closed(ResourceType.TOPIC, Operation.READ, TOPICS));
    }

    @Test
    void eachDifferenceOfTheBrokersHasItsRemedy() {
        BrokerDifferences here = new BrokerDifferences(
                Map.of("security", "required", "transaction-max-timeout", "15m", "group-min-session-timeout", "6s"),
                Map.of("SASL_SSL", Set.of("PLAIN")));
        SourceBroker source = new SourceBroker(
                SourceBroker.WithoutAcl.DENIED,
                Optional.empty(),
                List.of(
                        new SourceBroker.Listener("A", "SASL_SSL", Set.of("PLAIN", "AWS_MSK_IAM")),
                        new SourceBroker.Listener("B", "SASL_PLAINTEXT", Set.of("PLAIN"))),
                Map.of(
                        "transaction.max.timeout.ms",
                        "3600000",
                        "group.min.session.timeout.ms",
                        "7000",
                        "authorizer.class.name",
                        "Ranger"));
        assertLinesMatch(
                List.of(
                        ".* A offers AWS_MSK_IAM.*switch those clients.*",
                        ".* B uses SASL_PLAINTEXT.*kafka-allow-sasl-plaintext.",
                        ".*Set transaction-max-timeout=3600000ms."),
                here.of(source));
        assertLinesMatch(
                List.of("Super users.*", "Permissions that Ranger.*"), BrokerDifferences.unreadablePermissions(source));
    }
}
