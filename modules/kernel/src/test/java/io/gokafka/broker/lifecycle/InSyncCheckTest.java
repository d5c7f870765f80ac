package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.metadata.ClusterImage.Placement;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each letter is a broker. The probe asks broker {@code a}. */
final class InSyncCheckTest {
    @Test
    void aFullDiskIsToleratedWhenNoPartitionOfTheBrokerAcceptsRecords() {
        assertTrue(isTolerated("abc", on("abc")));
        assertTrue(isTolerated("ab", on("abc"), on("cde")));
        assertTrue(isTolerated("a", on("a"), on("ab")));
    }

    @Test
    void aFullDiskCountsWhileAPartitionDependsOnItsOtherBrokers() {
        assertFalse(isTolerated("a", on("abc")));
        assertFalse(isTolerated("abc", on("abc"), on("ade")));
        assertFalse(isTolerated("ab", new Placement(brokers("abc"), 3, brokers("acd"))));
    }

    @Test
    void theFullDisksOfOthersDoNotExcuseAStalledDisk() {
        assertFalse(isTolerated("bc", on("abc")));
    }

    private static boolean isTolerated(String full, Placement... placements) {
        return InSyncCheck.areAllFull(new BrokerId("a"), Set.copyOf(brokers(full)), Stream.of(placements));
    }

    private static Placement on(String replicas) {
        return new Placement(brokers(replicas), replicas.length(), List.of());
    }

    private static List<BrokerId> brokers(String letters) {
        return letters.chars().mapToObj(Character::toString).map(BrokerId::new).toList();
    }
}
