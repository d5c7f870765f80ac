package io.gokafka.transport.kafka.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Feature;
import io.gokafka.api.request.RaiseFeatureLevel;
import io.gokafka.api.request.RemoveBroker;
import io.gokafka.transport.kafka.api.Asked;
import io.gokafka.transport.kafka.api.Wire;
import io.gokafka.transport.kafka.api.World;
import java.util.List;
import java.util.OptionalInt;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** What {@code kafka-cluster}, {@code kafka-features} and {@code kafka-reassign-partitions} want of the cluster. */
class ClusterToolsApisTest {
    @Test
    void metadataIsKeptByItsVotersAndOthersObserve() {
        DescribeQuorumResponseData answer = describeQuorum(ClusterSamples.broker(), "__cluster_metadata");

        PartitionData group = answer.topics().getFirst().partitions().getFirst();
        assertEquals(1, group.leaderId());
        assertEquals(7, group.leaderEpoch());
        assertEquals(40, group.highWatermark());
        assertEquals(List.of(41L), ends(group.currentVoters()));
        assertEquals(List.of(42L, 43L), ends(group.observers()));
        assertEquals(
                Errors.INVALID_REQUEST.code(),
                describeQuorum(ClusterSamples.broker(), "orders").errorCode());
    }

    private static DescribeQuorumResponseData describeQuorum(Asked broker, String topic) {
        return Wire.call(
                DescribeQuorumResponseData.class,
                new DescribeQuorumApi(broker),
                ClusterSamples.describeQuorum(topic),
                2);
    }

    private static List<Long> ends(List<ReplicaState> replicas) {
        return replicas.stream().map(ReplicaState::logEndOffset).toList();
    }

    @Test
    void brokerIsRemovedByItsNumber() {
        Asked broker = ClusterSamples.broker();

        assertEquals(Errors.NONE, unregister(broker, 3));
        assertEquals(World.THREE.id(), broker.only(RemoveBroker.class).id());
        assertEquals(Errors.BROKER_ID_NOT_REGISTERED, unregister(broker, 9));
        assertEquals(Errors.REQUEST_TIMED_OUT, unregister(broker.failing(RemoveBroker.class, ErrorCode.TIMEOUT), 3));
    }

    private static Errors unregister(Asked broker, int number) {
        return Errors.forCode(Wire.call(
                        UnregisterBrokerResponseData.class,
                        new UnregisterBrokerApi(broker),
                        new UnregisterBrokerRequestData().setBrokerId(number),
                        0)
                .errorCode());
    }

    @Test
    void replicaIsInTheOnlyFolderOrCannotGetThere() {
        assertEquals(Errors.NONE, move("/data", 0));
        assertEquals(Errors.NONE, move("/other/../data/", 0));
        assertEquals(Errors.REPLICA_NOT_AVAILABLE, move("/data", 1));
        assertEquals(Errors.LOG_DIR_NOT_FOUND, move("/data2", 0));
        assertEquals(Errors.LOG_DIR_NOT_FOUND, move("\0", 0));
    }

    private static Errors move(String folder, int partition) {
        return Errors.forCode(Wire.call(
                        AlterReplicaLogDirsResponseData.class,
                        new AlterReplicaLogDirsApi(ClusterSamples.broker()),
                        ClusterSamples.alterLogDirs(folder, partition),
                        2)
                .results()
                .getFirst()
                .partitions()
                .getFirst()
                .errorCode());
    }

    @Test
    void aFeatureOfKafkaStaysAtItsVersionAlsoInADryRun() {
        assertEquals(Errors.NONE, update("group.version", 1, false));
        assertEquals(Errors.INVALID_UPDATE_VERSION, update("group.version", 2, false));
        assertEquals(Errors.INVALID_UPDATE_VERSION, update("group.version", 2, true));
        assertEquals(Errors.INVALID_UPDATE_VERSION, update("group.version", 3, true));
        assertEquals(Errors.INVALID_UPDATE_VERSION, update("group.version", 0, false));
        assertEquals(Errors.INVALID_UPDATE_VERSION, update("transaction.version", 2, false));
        assertEquals(Errors.NONE, update("transaction.version", 0, false));
    }

    @Test
    void onlyAnUpgradeRaisesTheLevel() {
        for (byte type = 0; type <= 3; type++) {
            Asked broker = new Asked()
                    .with(new Feature(Feature.LEVEL, 0, 11, 6))
                    .with(RaiseFeatureLevel.class, _ -> new RaiseFeatureLevel.Result(6, 8));
            UpdateFeaturesRequestData request = ClusterSamples.updateFeature(Feature.LEVEL, 8);
            request.featureUpdates().find(Feature.LEVEL).setUpgradeType(type);

            UpdateFeaturesResponseData answer =
                    Wire.call(UpdateFeaturesResponseData.class, new UpdateFeaturesApi(broker), request, 2);

            assertEquals(type == 1 ? Errors.NONE : Errors.INVALID_UPDATE_VERSION, Errors.forCode(answer.errorCode()));
            assertEquals(
                    type == 1 ? List.of(new RaiseFeatureLevel(OptionalInt.of(8), false)) : List.of(),
                    broker.all(RaiseFeatureLevel.class));
        }
    }

    private static Errors update(String feature, int level, boolean validateOnly) {
        UpdateFeaturesRequestData request =
                ClusterSamples.updateFeature(feature, level).setValidateOnly(validateOnly);
        UpdateFeaturesResponseData answer = Wire.call(
                UpdateFeaturesResponseData.class,
                new UpdateFeaturesApi(new Asked().with(new Feature("group.version", 1, 2, 1))),
                request,
                2);
        assertTrue(answer.errorCode() == 0 || answer.errorMessage().contains("broker"), answer::errorMessage);
        return Errors.forCode(answer.errorCode());
    }
}
