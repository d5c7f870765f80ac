package io.gokafka.transport.kafka.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceGroups;
import io.gokafka.api.source.SourceSettings;
import io.gokafka.api.source.SourceTopics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** A Kafka whose brokers all answer, while some are behind in the metadata. */
@Tag("ci")
final class BehindSourceTest {
    @Test
    void withKraftACurrentBrokerAnswersAndOnlyTheGroupsWait() throws Exception {
        try (ScriptedKafka kafka = ScriptedKafka.withKraft();
                Source source = open(kafka)) {
            for (ScriptedKafka.Broker behind : kafka.brokers().subList(0, 2)) {
                behind.metadataOffset = () -> 98;
                behind.allowed = List.of("revoked");
            }
            kafka.brokers().getLast().topics = List.of("new");

            assertEquals(List.of("new"), topics(source));
            assertEquals(List.of(), source.access().acls().acls());
            assertEquals(Optional.empty(), source.access().strictestAcls());
            assertNoAnswer("restart that broker", () -> source.groups().list());

            kafka.brokers().forEach(broker -> broker.metadataOffset = () -> 99);
            assertEquals(List.of(), source.groups().list());
        }
    }

    @Test
    void brokersThatAreAllBehindTheHighWatermarkAreNotRead() throws Exception {
        try (ScriptedKafka kafka = ScriptedKafka.withKraft();
                Source source = open(kafka)) {
            assertEquals(List.of(), topics(source));
            kafka.metadataVersion = 11;
            kafka.highWatermark = 101;
            assertNoAnswer("all responding source brokers have stale metadata", () -> topics(source));
        }
    }

    @Test
    void onlyKafkaUpTo35MayRestBelowTheHighWatermark() throws Exception {
        try (ScriptedKafka kafka = ScriptedKafka.withKraft();
                Source source = open(kafka)) {
            kafka.highWatermark = 101;
            kafka.fetched = 101;
            assertNoAnswer("all responding source brokers have stale metadata", () -> topics(source));

            kafka.metadataVersion = 11;
            assertEquals(List.of(), source.groups().list());
        }
    }

    @Test
    void anOldGokafkaIsRejectedOnEveryNewConnection() throws Exception {
        try (ScriptedKafka kafka = ScriptedKafka.withKraft();
                Source source = open(kafka)) {
            kafka.gokafkaLevel = 19;
            assertEquals("scripted", source.topics().clusterId());
            kafka.gokafkaLevel = 18;
            kafka.disconnect();

            var refusal = assertThrows(SourceException.Refused.class, () -> topics(source));
            assertEquals(SourceException.Reason.UNSUPPORTED, refusal.reason());
            assertTrue(
                    String.valueOf(refusal.getMessage())
                            .endsWith("(feature level 18, but at least 19 is required): upgrade the source cluster"),
                    refusal.getMessage());
        }
    }

    @Test
    void anAddressThatHasPassedToAnotherClusterIsNotRead() throws Exception {
        try (ScriptedKafka kafka = ScriptedKafka.withKraft();
                Source source = open(kafka)) {
            assertEquals("scripted", source.topics().clusterId());
            kafka.brokers().forEach(broker -> broker.clusterId = "another");
            kafka.disconnect();

            var refusal = assertThrows(
                    SourceException.Refused.class, () -> source.access().acls());
            assertTrue(String.valueOf(refusal.getMessage()).contains("belongs to cluster another"), refusal::toString);
        }
    }

    @Test
    void withoutTheRightToAskTheControllerTheMetadataMustGrow() throws Exception {
        try (ScriptedKafka kafka = ScriptedKafka.withKraft();
                Source source = open(kafka)) {
            kafka.refusesQuorum = true;
            assertNoAnswer("is not advancing", () -> topics(source));

            kafka.refusesQuorum = false;
            assertEquals(List.of(), topics(source), "the right was given");

            kafka.refusesQuorum = true;
            kafka.brokers().get(1).topics = List.of("new");
            kafka.brokers().get(1).metadataOffset = new AtomicLong(100)::incrementAndGet;
            assertEquals(List.of("new"), topics(source));
        }
    }

    @Test
    void withZooKeeperTheBrokersMustNameTheSameBrokers() throws Exception {
        try (ScriptedKafka kafka = ScriptedKafka.withZooKeeper();
                Source source = open(kafka)) {
            assertEquals(List.of(), topics(source));
            kafka.brokers().getFirst().knownBrokers = 2;
            assertNoAnswer("disagree on which brokers are up", () -> topics(source));
        }
    }

    @Test
    void streamsGroupsAreListedAndEachBrokerWithoutSettingsFails() throws Exception {
        try (ScriptedKafka kafka = ScriptedKafka.withZooKeeper();
                Source source = open(kafka)) {
            kafka.brokers().getLast().groups = List.of("consumer", "streams");
            assertEquals(
                    List.of(new SourceGroups.Group("streams", true)),
                    source.groups().streamsGroups());
            var brokers = source.access().brokers();
            assertEquals(3, brokers.size());
            brokers.values().forEach(each -> assertThrows(SourceException.Refused.class, each::value));
        }
    }

    private static Source open(ScriptedKafka kafka) {
        return new KafkaSourceProvider()
                .open(kafka.addresses(), new SourceSettings(Map.of("request.timeout.ms", "3000")));
    }

    private static List<String> topics(Source source) {
        return source.topics().list().stream().map(SourceTopics.Topic::name).toList();
    }

    private static void assertNoAnswer(String why, Executable question) {
        String message = String.valueOf(
                assertThrows(SourceException.NoAnswer.class, question).getMessage());
        assertTrue(message.contains(why), message);
    }
}
