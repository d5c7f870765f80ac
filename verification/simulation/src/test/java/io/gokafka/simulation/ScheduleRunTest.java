package io.gokafka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A failure names the seed. {@code ./simulate --schedules --first SEED --seeds 1} repeats the run and prints its events. */
class ScheduleRunTest {
    private static final int SEEDS = Integer.getInteger("schedules.seeds", 10);
    /** The second seed from here draws a small index. */
    private static final long FIRST = 4;

    private static final Runs RUNS = Runs.ofSchedules();

    @Test
    @Tag("ci")
    @Tag("repeated")
    void whateverGoesWrongEachScheduleIsDeliveredOnceAndNotEarly() {
        long delivered = 0;
        Set<String> unseen =
                new HashSet<>(Set.of("an index overflows", "NOT_COMMITTED \\[", "mails.later-\\S+ compacted to"));
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            delivered += RUNS.run(seed).committed();
            String trace = RUNS.trace();
            unseen.removeIf(event -> Pattern.compile(event).matcher(trace).find());
        }
        assertTrue(delivered > 20L * SEEDS, "records are delivered: " + delivered);
        assertEquals(Set.of(), unseen, "events that no seed had");
    }

    @Test
    @Tag("long")
    void aSeedIsTheSameRunInNewlyLoadedClasses() {
        Runs fresh = Runs.ofSchedules();
        for (long seed = FIRST + 1; seed >= FIRST; seed--) {
            assertEquals(RUNS.run(seed), fresh.run(seed));
        }
    }
}
