package io.gokafka.broker.metadata;

import static io.gokafka.fuzz.Bytes.hex;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.DescribeThrottles;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.broker.feature.balance.metadata.BalanceRecord;
import io.gokafka.broker.feature.links.metadata.LinkRecord;
import io.gokafka.broker.feature.links.metadata.LinkSource;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.state.StateRecord;
import io.gokafka.fuzz.StateFuzz;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class MetadataFuzzTest {
    private static final BrokerId A = new BrokerId("a");
    private static final List<BrokerId> BOTH = List.of(A, new BrokerId("b"));
    private static final UUID ID = new UUID(1, 2);
    private static final Acl RULE = Acl.allow("ann", Operation.READ, ResourceType.TOPIC, "orders*");

    /** Each map has one entry: the order of more entries differs from run to run. */
    private static final List<StateRecord> RECORDS = Stream.of(
                    new ClusterRecord.BrokerRegistered(A, 1, ID, Map.of("grpc", new HostPort("::1", 9092)), false),
                    new ClusterRecord.LevelRaised(FeatureLevel.NEWEST),
                    new ClusterRecord.SecretSet(new ClusterSecret(new byte[32])),
                    new ClusterRecord.TopicCreated("orders", ID, 2, Map.of("retention.ms", "1000"), List.of(BOTH)),
                    new ClusterRecord.PartitionsAdded(ID, 2, List.of(BOTH)),
                    new ClusterRecord.TopicConfigured(ID, Map.of("cleanup.policy", "compact")),
                    new ClusterRecord.ReplicasAssigned(ID, 0, List.of(A)),
                    new ClusterRecord.ReplicasMoved(ID, 1, List.of(A), 1, BOTH),
                    new ClusterRecord.LeaderChanged(ID, 0, A, 3),
                    new ClusterRecord.ProducerIdsTaken(1000),
                    new ClusterRecord.BrokerConfigured(Optional.empty(), Map.of("log.retention.ms", "5")),
                    new ClusterRecord.ThrottleSet(new DescribeThrottles.Throttle(
                            Optional.of(new BrokerId("node1")), OptionalLong.of(1_000), OptionalLong.empty())),
                    new ClusterRecord.GroupConfigured("group", Map.of("consumer.session.timeout.ms", "50000")),
                    new ClusterRecord.DirectoryFenced(ID),
                    new BalanceRecord.BalanceSet(true),
                    new BalanceRecord.PinsSet(ID, List.of(0), true),
                    new ClusterRecord.DrainSet(A, true),
                    new ClusterRecord.LossSet(A, true),
                    new LinkRecord.LinkSet(
                            ID,
                            "old",
                            new LinkSource("kafka", List.of(new HostPort("::1", 9092)), Map.of("a", "b"), "source"),
                            new LinkScope(List.of("o*"), List.of("old"), List.of("*"), true, false, 3, false, false),
                            false,
                            1_000),
                    new ClusterRecord.CopySet(
                            ID, "orders", ID, Optional.of(ID), CopyState.SEALING, 1, Map.of(0, 7L), "lost"),
                    new ClusterRecord.OwnerDeleted(new UUID(3, 4)),
                    new ClusterRecord.RackSet(A, Optional.of("east")),
                    new ClusterRecord.AclsChanged(List.of(RULE.denied()), List.of(RULE)),
                    new ClusterRecord.UserChanged(
                            "ann",
                            List.of(ScramCredential.ofSalted(ScramMechanism.SHA_256, 4096, new byte[4], new byte[32])),
                            true),
                    new ClusterRecord.UserDeleted("ann", 1000),
                    new ClusterRecord.QuotasChanged(
                            new QuotaEntity(Optional.of("ann"), Optional.empty()),
                            Map.of(QuotaType.PRODUCER_BYTE_RATE, 1e6)),
                    new ClusterRecord.UserChanged(
                            "bob",
                            List.of(),
                            false,
                            Optional.of(new PasswordChange(1000, 2, Optional.of(ScramMechanism.SHA_512), true))),
                    new ClusterRecord.TopicDeleted(new UUID(1, 3)),
                    new ClusterRecord.BrokerRemoved(BOTH.getLast()))
            .map(ClusterRecordCodec::encode)
            .toList();

    @Test
    void records() throws Exception {
        StateFuzz.records("metadata", ClusterState::new, RECORDS)
                .refusesWith(ConfigException.class) // of a later version
                .refuses(hex("")) // no key
                .refuses(hex("02060100")) // cut off
                .refuses(hex("0201010000")) // a broker without a name
                .refuses(hex("020c0180808080")) // a secret of a negative size
                .refuses(hex("020c017ffffff0")) // a secret of 2 GiB
                .refuses(hex("020d01" + "000167" + "ffffffff")) // a negative number of settings
                .refuses(hex("020e01" + "ffffffff" + "00000000")) // a negative number of rules
                .run();
    }

    @Test
    void snapshots() throws Exception {
        StateFuzz.images("metadata", ClusterState::new, RECORDS, ClusterState::view)
                .refusesWith(ConfigException.class)
                .refuses(hex("00000000" + "00000001" + "7ffffff0")) // a key of 2 GiB
                .refuses(hex("00000000" + "00000001" + "ffffffff"))
                .refuses(hex("00000000" + "ffffffff")) // a negative number of records
                .refuses(hex("00000000" + "00000000" + "00000002")) // a record that the count leaves out
                .run();
    }
}
