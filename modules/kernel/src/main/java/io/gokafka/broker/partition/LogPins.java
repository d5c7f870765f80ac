package io.gokafka.broker.partition;

import io.gokafka.api.record.CompactionMark;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The {@link LogPin}s of one replica. Safe for use by several threads. */
final class LogPins {
    /** With less space than this beside the reserve, producers come before a pin. */
    private static final long MIN_FREE_BYTES = 1L << 30;

    private final List<LogPin> pins = new CopyOnWriteArrayList<>();
    private final FreeSpace freeSpace;

    LogPins(FreeSpace freeSpace) {
        this.freeSpace = freeSpace;
    }

    void add(LogPin pin) {
        pins.add(pin);
    }

    void remove(LogPin pin) {
        pins.remove(pin);
    }

    /** The offset below which records may leave the disk, given the log start offset. */
    long trimmableBelow(long logStart) {
        long kept = pins.stream().mapToLong(LogPin::keptFrom).min().orElse(logStart);
        return kept < logStart && freeSpace.leavesReserve(MIN_FREE_BYTES) ? kept : logStart;
    }

    /** Whether the whole log must stay. */
    boolean keepLog() {
        return !pins.isEmpty() && freeSpace.leavesReserve(MIN_FREE_BYTES);
    }

    /** Asked for each batch of a compaction. */
    boolean allowCompactionTo(CompactionMark mark) {
        return pins.isEmpty() || pins.stream().allMatch(pin -> pin.allowsCompactionTo(mark));
    }
}
