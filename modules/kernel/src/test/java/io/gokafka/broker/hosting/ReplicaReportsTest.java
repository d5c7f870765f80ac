package io.gokafka.broker.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeReplicas;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What brokers tell each other of replicas that do not take part. */
final class ReplicaReportsTest {
    private static final BrokerId SELF = new BrokerId("self");
    private static final BrokerId LEADER = new BrokerId("leader");
    private static final BrokerId THIRD = new BrokerId("third");
    private static final UUID TOPIC = UUID.randomUUID();

    private final Absences absences = new Absences();
    private final ReplicaReports reports = new ReplicaReports(absences, System::nanoTime);

    private static PartitionKey key(int partition) {
        return new PartitionKey(TOPIC, partition);
    }

    private Optional<String> reason(BrokerId replica, Optional<BrokerId> leader) {
        return reports.reason(SELF, key(0), replica, leader);
    }

    @Test
    void aReportIsWhatItWasAfterItWasSent() {
        Map<PartitionKey, Map<BrokerId, String>> missing = new HashMap<>();
        List.of(0, 1, 2, 5, 7, 8).forEach(p -> missing.put(key(p), Map.of(SELF, "no files")));
        missing.put(key(3), Map.of(SELF, "damaged", THIRD, "behind"));
        ReplicaReport report = new ReplicaReport(-17, missing, Map.of(key(4), 9L));
        DescribeReplicas.Result answer = report.toAnswer();
        assertEquals(report, ReplicaReport.of(answer));
        assertEquals(3, answer.missing().size(), "partitions of one reason go together");
    }

    @Test
    void aReplicaIsMissingWhenItsBrokerOrItsLeaderSaysSo() {
        assertEquals(Optional.empty(), reason(THIRD, Optional.of(LEADER)));
        reports.told(LEADER, new ReplicaReport(1, Map.of(key(0), Map.of(THIRD, "behind")), Map.of()));
        assertEquals(Optional.of("behind"), reason(THIRD, Optional.of(LEADER)));
        assertEquals(Optional.empty(), reason(THIRD, Optional.of(SELF)), "who does not lead has no say");
        reports.told(THIRD, new ReplicaReport(1, Map.of(key(0), Map.of(THIRD, "no files")), Map.of()));
        assertEquals(Optional.of("no files"), reason(THIRD, Optional.empty()));
        reports.isSilent(THIRD);
        assertEquals(Optional.empty(), reason(THIRD, Optional.empty()));
    }

    @Test
    void aTermThatHasEndedHidesNoLaterOne() {
        reports.told(LEADER, new ReplicaReport(1, Map.of(), Map.of(key(0), 5L)));
        assertTrue(reports.hasEnded(key(0), LEADER, 5));
        assertFalse(reports.hasEnded(key(0), LEADER, 6));
        assertFalse(reports.hasEnded(key(1), LEADER, 5));
        assertFalse(reports.hasEnded(key(0), THIRD, 5));
    }

    @Test
    void aReplicaThatIsNewIsNotMissingWhileItIsMade() throws InterruptedException {
        absences.begin(key(0), new Absence("it is being opened", true, false));
        assertEquals(Optional.empty(), reason(SELF, Optional.of(LEADER)));
        assertEquals(Map.of(), reports.await(SELF, 0, Duration.ZERO).missing());
    }

    @Test
    void aNewReplicaIsNewsOnlyWhenItWasOrBecomesMissing() throws InterruptedException {
        Absence opening = new Absence("it is being opened", true, false);
        long first = version();
        absences.begin(key(0), opening);
        absences.end(key(0));
        absences.begin(key(0), opening);
        assertEquals(first, version());
        absences.begin(key(0), new Absence("no files", true));
        long missing = version();
        assertNotEquals(first, missing);
        absences.begin(key(0), opening);
        assertNotEquals(missing, version());
    }

    private long version() throws InterruptedException {
        return reports.await(SELF, 0, Duration.ZERO).version();
    }

    @Test
    void whatThisBrokerSeesIsToldAsSoonAsItChanges() throws InterruptedException {
        ReplicaReport first = reports.await(SELF, 0, Duration.ofMinutes(1));
        assertEquals(Map.of(), first.missing());
        absences.begin(key(0), new Absence("no files", true));
        ReplicaReport second = reports.await(SELF, first.version(), Duration.ofMinutes(1));
        assertEquals(Map.of(key(0), Map.of(SELF, "no files")), second.missing());
        absences.end(key(0));
        reports.areBehind(key(1), Set.of(THIRD));
        ReplicaReport third = reports.await(SELF, second.version(), Duration.ofMinutes(1));
        assertEquals(
                Set.of(THIRD), third.missing().getOrDefault(key(1), Map.of()).keySet());
        assertNotEquals(second.version(), third.version());
        assertEquals(
                third.version(),
                reports.await(SELF, third.version(), Duration.ZERO).version(),
                "nothing else");
    }
}
