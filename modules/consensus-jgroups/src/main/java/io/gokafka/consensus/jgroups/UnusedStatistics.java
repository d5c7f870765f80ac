package io.gokafka.consensus.jgroups;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.util.Average;
import org.jgroups.util.AverageMinMax;

/** Frees two sample arrays of the library that nothing reads. They would be two fifths of a replica's heap. */
final class UnusedStatistics {
    private static final VarHandle DRAINED = field(RAFT.class, "drained_avg", AverageMinMax.class);
    private static final VarHandle BATCH_SIZES =
            field(RAFT.class, "avg_append_entries_batch_size", AverageMinMax.class);
    private static final VarHandle SAMPLES = field(Average.class, "samples", long[].class);
    private static final VarHandle CAPACITY = field(Average.class, "cap", int.class);

    private UnusedStatistics() {}

    static void shrink(RAFT raft) {
        for (VarHandle field : List.of(DRAINED, BATCH_SIZES)) {
            Average average = (AverageMinMax) field.get(raft);
            SAMPLES.set(average, new long[] {-1});
            CAPACITY.set(average, 1);
        }
    }

    private static VarHandle field(Class<?> owner, String name, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).findVarHandle(owner, name, type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "incompatible JGroups version: check the field " + name + " of " + owner, e);
        }
    }
}
