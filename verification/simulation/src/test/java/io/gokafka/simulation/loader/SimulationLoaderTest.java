package io.gokafka.simulation.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.runtime.EventLoop;
import io.gokafka.simulation.runtime.SimulatedProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Runs ordinary blocking code in a simulation. */
class SimulationLoaderTest {
    private static final ClassLoader LOADER = new SimulationLoader(Set.of(Violation.class.getName()));

    @Test
    void aWaitOfAnHourEndsAfterASimulatedHour() throws ReflectiveOperationException {
        assertEquals(List.of("false after 60 minutes"), run("wait"));
    }

    @Test
    void aPausedProcessGoesOnLaterAndAKilledOneNever() throws ReflectiveOperationException {
        assertEquals(List.of("paused after 10 minutes"), run("signals"));
    }

    @Test
    void timersAreExactAgainWhenTheirSlackEnds() throws ReflectiveOperationException {
        assertEquals(List.of("late after 10 minutes", "exact after 12 minutes"), run("slack"));
    }

    @Test
    void aCallWithoutAStandInFailsTheRun() {
        String message = String.valueOf(
                assertThrows(Violation.class, () -> run("escape")).getMessage());
        assertTrue(message.contains("java/lang/Math.random is not simulated"), message);
    }

    @Test
    void anErrorInTheLogFailsTheRun() {
        assertEquals(
                "test logs: broken",
                assertThrows(Violation.class, () -> run("log")).getMessage());
    }

    @SuppressWarnings("unchecked") // the class is Scripts
    private static List<String> run(String script) throws ReflectiveOperationException {
        return ((Function<String, List<String>>) LOADER.loadClass(Scripts.class.getName())
                        .getConstructor()
                        .newInstance())
                .apply(script);
    }

    /** Is loaded again by the simulation's loader. All times are simulated. */
    public static final class Scripts implements Function<String, List<String>> {
        private final EventLoop loop = EventLoop.begin(1);
        private final List<String> seen = new ArrayList<>();

        @Override
        public List<String> apply(String script) {
            loop.run(new SimulatedProcess(loop, "test"), () -> {
                switch (script) {
                    case "wait" -> note(new Semaphore(0).tryAcquire(1, TimeUnit.HOURS));
                    case "signals" -> signals();
                    case "slack" -> slack();
                    case "escape" -> note(Math.random());
                    default -> System.getLogger("any").log(System.Logger.Level.ERROR, "broken");
                }
            });
            return seen;
        }

        private void signals() throws InterruptedException {
            SimulatedProcess paused = noteAfter(1, "paused");
            SimulatedProcess killed = noteAfter(1, "killed");
            pass(Duration.ofSeconds(1));
            paused.pause();
            killed.kill();
            pass(Duration.ofMinutes(10));
            paused.resume();
            pass(Duration.ofMinutes(10));
        }

        private void slack() throws InterruptedException {
            loop.timerSlack(Duration.ofMinutes(10));
            var _ = noteAfter(1, "late");
            var _ = noteAfter(12, "exact");
            pass(Duration.ofMinutes(5));
            loop.timerSlack(Duration.ZERO);
            pass(Duration.ofMinutes(20));
        }

        private SimulatedProcess noteAfter(int minutes, String name) {
            SimulatedProcess process = new SimulatedProcess(loop, name);
            process.start(name, () -> {
                pass(Duration.ofMinutes(minutes));
                note(name);
            });
            return process;
        }

        private static void pass(Duration time) throws InterruptedException {
            boolean _ = new CountDownLatch(1).await(time.toNanos(), TimeUnit.NANOSECONDS);
        }

        private void note(Object what) {
            seen.add(what + " after " + Duration.ofNanos(System.nanoTime()).toMinutes() + " minutes");
        }
    }
}
