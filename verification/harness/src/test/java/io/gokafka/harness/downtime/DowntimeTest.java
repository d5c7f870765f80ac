package io.gokafka.harness.downtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DowntimeTest {
    private static final Duration BOUND = Duration.ofSeconds(8);

    private long seconds;
    private final WaitMeter meter =
            new WaitMeter(() -> Duration.ofSeconds(seconds).toNanos());

    private void operate(Role role, String subject, int takenSeconds) {
        meter.begin(role, subject, 0);
        seconds += takenSeconds;
        meter.end(role, subject, 0);
    }

    private List<String> violationsBesideQuickOperations() {
        Stream.of(Role.values()).forEach(role -> operate(role, "quick", 0));
        return meter.downtime().violations(BOUND);
    }

    @ParameterizedTest
    @EnumSource
    void oneLatePartitionBreaksTheBound(Role role) {
        operate(role, "partition 0", 8);
        operate(role, "partition 1", 9);
        operate(role, "partition 1", 1);
        assertEquals(
                List.of("a " + role + " has waited longer than 8 s for partition 1 9.0 s"),
                violationsBesideQuickOperations());
    }

    @Test
    void skippedRecordIsAWaitWithoutEnd() {
        meter.begin(Role.CONSUMER, "partition 0", 7);
        operate(Role.CONSUMER, "partition 0", 1);
        seconds = 20;
        assertEquals(
                List.of("a consumer has waited longer than 8 s for partition 0 over 20 s"),
                violationsBesideQuickOperations());
    }

    @Test
    void failedSendIsAViolation() {
        meter.failed(Role.PRODUCER, new KafkaException());
        assertEquals(List.of("a producer has failed with KafkaException (1 times)"), violationsBesideQuickOperations());
    }

    @Test
    void idleClientsDoNotPass() {
        assertEquals(Role.values().length, meter.downtime().violations(BOUND).size());
    }

    @Test
    void operationCountsFromTheStartOfTheWindowToItsOwnEnd() {
        meter.begin(Role.COMMIT, "group", 1);
        operate(Role.PRODUCER, "before", 30);
        meter.openWindow();
        seconds += 2;
        meter.closeWindow();
        operate(Role.CONSUMER, "after", 3);
        meter.end(Role.COMMIT, "group", 1);
        assertEquals("- / - / 5.0 / -", meter.downtime().summary());
    }

    @Test
    void sixSeedsHitEachLinkOfThreeBrokersInEachDirection() {
        assertEquals(
                Set.of(
                        new Target(1, 2),
                        new Target(2, 1),
                        new Target(1, 3),
                        new Target(3, 1),
                        new Target(2, 3),
                        new Target(3, 2)),
                IntStream.range(-2, 4).mapToObj(seed -> Target.of(seed, 3, 2)).collect(Collectors.toSet()));
    }

    @Test
    void choiceOfFaultsIsNeverEmptyOrUnknown() {
        assertEquals(EnumSet.complementOf(EnumSet.of(Disruption.CUT_OFF)), Disruption.named("all,-cut-off"));
        assertThrows(IllegalArgumentException.class, () -> Disruption.named("-cut-off"));
        assertThrows(IllegalArgumentException.class, () -> Disruption.named("kill-leader"));
    }
}
