package io.gokafka.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A failure names the seed, which repeats it exactly: {@code -Dgokafka.simulation.first=SEED -Dgokafka.simulation.seeds=1}. */
@Tag("ci")
@Tag("repeated")
class SimulationTest {
    private static final int SEEDS = Integer.getInteger("gokafka.simulation.seeds", 400);
    private static final long FIRST = Long.getLong("gokafka.simulation.first", 1);

    @Test
    void whateverGoesWrongEveryRuleHolds() {
        long committed = 0;
        long waitsBefore = waits();
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            committed += new Simulation(seed).run().committed();
        }
        assertTrue(committed > 20L * SEEDS, "and something is done");
        assertEquals(waitsBefore, waits(), "without waiting in real time");
    }

    @Test
    void jgroupsRaftLosesNoRecordWhileAnIntactCopyExists() {
        corruptFsyncedBytes(Engine.JGROUPS_RAFT);
    }

    @Test
    void builtinLosesNoRecordWhileAnIntactCopyExists() {
        corruptFsyncedBytes(Engine.BUILTIN);
    }

    /** These seeds combine corruption with power cuts and whatever else their scenarios have. */
    private static void corruptFsyncedBytes(Engine engine) {
        long committed = LongStream.range(0, SEEDS / 10)
                .map(round -> new Simulation(7 * (FIRST + SEEDS + round) + 2, engine)
                        .run()
                        .committed())
                .sum();
        assertTrue(committed > 0);
    }

    /** Each of them has shown a fault, in the scenarios as they are. */
    @Test
    void seedsThatOnceFoundSomethingHoldNow() {
        for (long seed : new long[] {4_841, 11_158, 20_608}) {
            assertTrue(new Simulation(seed, Engine.BUILTIN).run().committed() > 0);
        }
    }

    @Test
    void theSameSeedIsTheSameRun() {
        for (long seed = 1; seed <= 12; seed++) {
            assertEquals(new Simulation(seed).run(), new Simulation(seed).run());
        }
    }

    @Test
    void anotherSeedIsAnotherRun() {
        assertNotEquals(new Simulation(1).run().hash(), new Simulation(2).run().hash());
    }

    /** There is one thread for all: what it waits for cannot happen, and each wait lasts until its time is up. */
    @Test
    void nothingIsWaitedForInRealTime() {
        long before = waits();
        assertTrue(new Simulation(210, Engine.BUILTIN).run().committed() > 0, "a reader is ahead of a leader there");
        assertEquals(before, waits());
    }

    private static long waits() {
        return ManagementFactory.getThreadMXBean()
                .getThreadInfo(Thread.currentThread().threadId())
                .getWaitedCount();
    }
}
