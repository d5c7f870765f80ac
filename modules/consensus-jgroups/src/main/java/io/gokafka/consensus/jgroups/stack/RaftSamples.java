package io.gokafka.consensus.jgroups.stack;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.util.Average;
import org.jgroups.util.AverageMinMax;

/** {@link RAFT} keeps 8 KiB for samples of its own data path, which is not used. That would be a third of an idle replica's memory. */
final class RaftSamples {
    private static final VarHandle OF_BATCHES = field(RAFT.class, "avg_append_entries_batch_size", AverageMinMax.class);
    private static final VarHandle OF_QUEUE = field(RAFT.class, "drained_avg", AverageMinMax.class);
    private static final VarHandle SAMPLES = field(Average.class, "samples", long[].class);
    private static final long[] NONE = {};

    private RaftSamples() {}

    /** Gives the memory back. */
    static void drop(RAFT raft) {
        SAMPLES.set((Average) OF_BATCHES.get(raft), NONE);
        SAMPLES.set((Average) OF_QUEUE.get(raft), NONE);
    }

    private static VarHandle field(Class<?> owner, String name, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).findVarHandle(owner, name, type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("JGroups has changed: see where " + owner + " keeps its samples", e);
        }
    }
}
