package io.gokafka.transport.kafka.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.record.Hole;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.source.Fetched;
import io.gokafka.api.source.SourceAccess;
import io.gokafka.api.source.SourceLogs.EpochEnd;
import io.gokafka.api.source.SourceReader;
import io.gokafka.api.source.SourceSettings;
import io.gokafka.api.source.SourceTopics;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.resource.PatternType;
import org.junit.jupiter.api.Test;

final class SourceRulesTest {
    @Test
    void noSettingNamesAClassAFileOrAUrl() {
        for (String key : List.of(
                "sasl.jaas.config",
                "sasl.login.callback.handler.class",
                "sasl.oauthbearer.token.endpoint.url",
                "ssl.truststore.location",
                "ssl.engine.factory.class",
                "config.providers",
                "metric.reporters")) {
            SourceSettings settings = new SourceSettings(Map.of("security.protocol", "SASL_SSL", key, "hidden"));
            String message = String.valueOf(assertThrows(ConfigException.class, () -> ConnectionSettings.of(settings))
                    .getMessage());
            assertTrue(message.contains("'" + key + "' is not allowed"), message);
            assertFalse((message + settings).contains("hidden"));
        }
    }

    @Test
    void aPasswordIsNotSilentlyLeftUnused() {
        assertThrows(
                ConfigException.class, () -> ConnectionSettings.of(new SourceSettings(Map.of("sasl.password", "p"))));
    }

    @Test
    void aLogWithoutTheCopiedEpochHasDivergedEvenWhenItIsLonger() {
        assertEquals(Optional.empty(), atOffset70InEpoch5(6).judge(new EpochEnd(5, 70)));
        assertEquals(
                Optional.of(new Fetched.Diverged(69)), atOffset70InEpoch5(6).judge(new EpochEnd(5, 69)));
    }

    @Test
    void anEpochThatTheLeaderLacksIsLostOnlyIfOtherRecordsStandInItsPlace() {
        Wanted copy = atOffset70InEpoch5(6);
        assertTrue(copy.isOfUnknownEpoch(new EpochEnd(4, 100)));
        assertEquals(Optional.of(new Fetched.Diverged(69)), copy.judgeLastOffset(firstBatch(69, 4)));
        assertEquals(Optional.of(new Fetched.Diverged(70)), copy.judgeLastOffset(firstBatch(80, 4)));
        assertEquals(Optional.empty(), copy.judgeLastOffset(firstBatch(100, 6)), "compaction has removed the epoch");
        assertInstanceOf(
                Fetched.Failed.class,
                copy.judgeLastOffset(new Fetched.Batches(List.of(), 0, 120, 120))
                        .orElseThrow());
    }

    private static Fetched firstBatch(long offset, int epoch) {
        return new Fetched.Batches(List.of(Hole.of(1, offset, 1, epoch)), 0, 120, 120);
    }

    @Test
    void aFormerLeaderProvesNoLoss() {
        assertInstanceOf(
                Fetched.Failed.class,
                atOffset70InEpoch5(4).judge(new EpochEnd(4, 50)).orElseThrow());
    }

    @Test
    void aBatchThatIsCutOffWaitsAndOneThatCannotBeStoredIsNamed() {
        int size = RecordBatch.HEADER_SIZE;
        ByteBuffer two = ByteBuffer.allocate(2 * size)
                .put(Hole.of(1, 0, 5, 0).buffer())
                .put(Hole.of(1, 5, 5, 0).buffer());
        assertEquals(
                1,
                assertInstanceOf(Fetched.Batches.class, split(two.slice(0, 2 * size - 1), 0))
                        .batches()
                        .size());
        two.put(size + 16, (byte) 1);
        assertEquals(
                1,
                assertInstanceOf(Fetched.Batches.class, split(two.slice(0, 2 * size), 0))
                        .batches()
                        .size());
        assertEquals(
                5,
                assertInstanceOf(Fetched.Unreadable.class, split(two.slice(0, 2 * size), 5))
                        .offset());
        two.putInt(8, SourceReader.MAX_BATCH_BYTES);
        assertEquals(new Fetched.Unreadable(0, FetchedRecords.tooLarge()), split(two.slice(0, size), 0));
    }

    @Test
    void aDenialThatCannotBeCopiedIsMarked() {
        var resource = new DescribeAclsResponseData.DescribeAclsResource()
                .setResourceType(org.apache.kafka.common.resource.ResourceType.TOPIC.code())
                .setResourceName("orders")
                .setPatternType(PatternType.PREFIXED.code())
                .setAcls(List.of(denial("User:ann"), denial("Group:guests")));
        SourceAccess.Acls acls = KafkaAccess.acls(new DescribeAclsResponseData().setResources(List.of(resource)));
        assertEquals(
                List.of(Acl.allow("ann", Operation.READ, ResourceType.TOPIC, "orders*")
                        .denied()),
                acls.acls());
        assertEquals(
                List.of(new SourceAccess.ForeignAcl("deny Group:guests READ on TOPIC 'orders*'", true)),
                acls.foreign());
    }

    private static DescribeAclsResponseData.AclDescription denial(String principal) {
        return new DescribeAclsResponseData.AclDescription()
                .setPrincipal(principal)
                .setHost("*")
                .setOperation(AclOperation.READ.code())
                .setPermissionType(AclPermissionType.DENY.code());
    }

    private static Fetched split(ByteBuffer bytes, long offset) {
        return FetchedRecords.of(
                new PartitionData().setHighWatermark(10).setRecords(MemoryRecords.readableRecords(bytes)), offset);
    }

    private static Wanted atOffset70InEpoch5(int leaderEpoch) {
        return new Wanted(
                new TopicPartition("orders", 0),
                new SourceReader.Position(SourceTopics.NO_ID, 70, 5),
                new Layout.Route(SourceTopics.NO_ID, new HostPort("127.0.0.1", 1), leaderEpoch),
                false);
    }
}
