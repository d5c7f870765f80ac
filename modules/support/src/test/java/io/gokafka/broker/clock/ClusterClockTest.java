package io.gokafka.broker.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.broker.clock.Machines.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterClockTest {
    private static final Duration YEAR = Machines.YEAR;

    private Machines machines = new Machines(3);

    private Machine first() {
        return machines.get(0);
    }

    private void assertAhead(Duration expected, Machine machine) {
        assertEquals(expected.toMillis(), machine.clock.millis() - machines.now());
        assertEquals(expected.toMillis(), machine.clock.reachedMillis() - machines.now());
    }

    private void assertRight(Machine machine) {
        assertAhead(Duration.ZERO, machine);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5})
    void aJumpOfOneClockHasNoEffectAndIsNamedUntilItIsCorrected(int brokers) {
        machines = new Machines(brokers);
        machines.compare();
        Map.of(YEAR, "365 days ahead of", YEAR.negated(), "365 days behind", Duration.ofHours(-1), "60 minutes behind")
                .forEach((jump, words) -> {
                    first().ahead = jump;
                    assertRight(first());

                    machines.compare();
                    assertRight(first());
                    assertRight(machines.get(1));
                    assertEquals(jump, first().clock.skew());
                    assertTrue(first().watch.warning().orElseThrow().contains(words));
                    assertEquals(Optional.empty(), machines.get(1).watch.warning());

                    first().ahead = Duration.ZERO;
                    assertRight(first());
                    machines.pass(Duration.ZERO);
                    assertRight(first());
                    assertEquals(Optional.empty(), first().watch.warning());
                });
    }

    @Test
    void aClockThatIsSecondsAheadReachesNoTimeEarly() {
        first().ahead = Duration.ofSeconds(3);
        assertEquals(BrokerClock.UNKNOWN, first().clock.strictlyReachedMillis());
        machines.compare();
        assertEquals(machines.now(), first().clock.strictlyReachedMillis());

        machines.get(2).stop();
        machines.compare();
        assertEquals(machines.now(), first().clock.strictlyReachedMillis());
        assertEquals(machines.now(), machines.get(1).clock.strictlyReachedMillis());
    }

    @Test
    void aJumpDuringAComparisonHasNoEffect() {
        first().whileAsking = () -> first().ahead = YEAR;
        machines.compare();
        assertRight(first());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aBrokerThatStartsWithAWrongClockTakesTheTimeOfTheOthers(int brokers) {
        machines = new Machines(brokers);
        machines.compare();
        first().ahead = YEAR;
        first().restart();
        assertEquals(BrokerClock.UNKNOWN, first().clock.reachedMillis());

        machines.compare();
        assertRight(first());
        assertRight(machines.get(1));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void clocksThatMoveTogetherAreBelieved(int brokers) {
        machines = new Machines(brokers);
        machines.compare();
        for (Duration jump : List.of(YEAR, Duration.ofHours(-1))) {
            for (int i = 0; i < brokers; i++) {
                machines.get(i).ahead = jump;
                machines.pass(Duration.ZERO);
            }
            for (int i = 0; i < brokers; i++) {
                assertAhead(jump, machines.get(i));
                assertEquals(Optional.empty(), machines.get(i).watch.warning());
            }
        }
    }

    @Test
    void aClockThatCreepsAwayIsLeftBehind() {
        for (int i = 0; i < 20; i++) {
            first().ahead = Duration.ofMillis(500L * i);
            machines.compare();
        }
        assertRight(first());
    }

    @Test
    void twoBrokersThatNeverAgreedDeleteByTheEarlierClockAndStoreTheLaterTime() {
        machines.get(2).stop();
        first().ahead = YEAR;
        machines.compare();
        for (Machine machine : List.of(first(), machines.get(1))) {
            assertEquals(machines.now(), machine.clock.reachedMillis());
            assertEquals(machines.now() + YEAR.toMillis(), machine.clock.millis());
            assertTrue(machine.watch.warning().orElseThrow().contains("differ by 365 days"));
        }

        machines.get(2).restart();
        machines.pass(Duration.ZERO);
        assertRight(first());
    }

    @Test
    void aSingleBrokerKeepsItsTimeWhenABrokerWithAWrongClockJoins() {
        machines = new Machines(1);
        machines.compare();
        machines.add().ahead = YEAR;
        machines.pass(Duration.ZERO);
        assertRight(first());
        assertRight(machines.get(1));
    }

    @Test
    void withoutPeersTheConfirmedTimeGoesOn() {
        machines.compare();
        machines.get(1).stop();
        machines.get(2).stop();
        first().ahead = YEAR;
        machines.pass(Duration.ofDays(3));
        assertRight(first());
    }

    @Test
    void aBrokerThatStartsWithoutPeersBelievesItsClockAfterFiveMinutesOfService() {
        machines = new Machines(2);
        machines.get(1).stop();
        first().isServing = false;
        machines.pass(Duration.ofDays(1));
        first().isServing = true;
        machines.pass(Duration.ofMinutes(4));
        assertEquals(BrokerClock.UNKNOWN, first().clock.reachedMillis());
        assertTrue(first().watch.warning().orElseThrow().startsWith("No other broker"));

        machines.pass(Duration.ofMinutes(1));
        assertRight(first());
    }

    @Test
    void clocksThatAgreeAreComparedTwiceAMinuteAndAJumpAsksForOneComparison() {
        AtomicInteger jumps = new AtomicInteger();
        first().clock.onJump(jumps::incrementAndGet);
        for (int i = 0; i < 60; i++) {
            machines.pass(Duration.ofSeconds(1));
        }
        assertEquals(4, first().questions.get());

        first().ahead = YEAR;
        assertRight(first());
        assertEquals(1, jumps.get());
    }
}
