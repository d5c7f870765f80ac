package io.gokafka.launcher.local;

import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Optional;

/**
 * The memory limit that the launcher found for this process: its container's, or {@code GOKAFKA_MEMORY}.
 *
 * @param mib the limit in MiB
 */
record MemoryLimit(long mib) {
    /** What a JVM needs besides its heap. The launcher script uses the same figure. */
    private static final long JVM_MIB = 128;

    /** Empty if there is no limit. */
    static Optional<MemoryLimit> current() {
        return Optional.ofNullable(Long.getLong("gokafka.memory.mib")).map(MemoryLimit::new);
    }

    /** The environment for each of several child brokers that share this process's limit. */
    Map<String, String> sharedBy(int brokers) {
        return Map.of("GOKAFKA_MEMORY", Math.max(1, (mib - JVM_MIB / 2) / brokers) + "m");
    }

    /** Whether a full heap and the JVM fit within the limit. */
    boolean fits(long heapBytes) {
        return (heapBytes >> 20) + JVM_MIB <= mib;
    }

    /** Logs the limit and the heap size, with a warning if the heap does not fit. */
    void log(long heapBytes) {
        System.Logger log = System.getLogger(MemoryLimit.class.getName());
        String sizes = "The memory limit is " + mib + " MiB and the maximum heap size is " + (heapBytes >> 20) + " MiB";
        if (fits(heapBytes)) {
            log.log(Level.INFO, sizes);
        } else {
            log.log(
                    Level.WARNING,
                    sizes + ", so the OS may kill this broker. The JVM needs " + JVM_MIB
                            + " MiB in addition to the heap; raise the limit or lower GOKAFKA_HEAP");
        }
    }
}
