package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.util.List;
import java.util.UUID;

/**
 * Makes one step of a backup in the logs that a broker leads. Only brokers may ask.
 *
 * @param attempt names the pins
 * @param step what the broker does in the logs
 * @param logs the logs to pin; empty for the other steps. A pin of no logs pauses the broker's moves and handovers until its release
 */
@Internal
public record PinLogs(UUID attempt, Step step, List<Log> logs) implements Request<PinLogs.Result> {
    public PinLogs {
        logs = List.copyOf(logs);
    }

    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** The steps, in their order. */
    public enum Step {
        /** Proves the leadership, and keeps retention and compaction from what is not stored. */
        PIN,
        /** Notes the ends. Does not wait. */
        NOTE,
        /** Proves that the leadership has lasted. */
        CONFIRM,
        /** Ends the pins. */
        RELEASE
    }

    /**
     * A log, and how far the store has that log.
     *
     * @param topicId the topic's id
     * @param partition the partition's number
     * @param storedEnd the offset after the last stored record; 0 for none
     * @param fingerprint of the batch before that offset
     */
    public record Log(UUID topicId, int partition, long storedEnd, long fingerprint) {}

    /**
     * A log at the moment of the backup.
     *
     * @param topicId the topic's id
     * @param partition the partition's number
     * @param start the log start offset
     * @param end the high watermark
     * @param tombstonesBelow compaction may have removed tombstones and markers below this offset
     * @param bytes the size of the log
     * @param continues whether the stored records are still the beginning of this log
     * @param tieredEnd tiered storage has the records below this offset; 0 for none
     * @param localStart the leader's disk has the records from this offset on
     */
    public record Noted(
            UUID topicId,
            int partition,
            long start,
            long end,
            long tombstonesBelow,
            long bytes,
            boolean continues,
            long tieredEnd,
            long localStart) {
        /** Of a log whose tiered records may all have left the disk. */
        public Noted(
                UUID topicId,
                int partition,
                long start,
                long end,
                long tombstonesBelow,
                long bytes,
                boolean continues,
                long tieredEnd) {
            this(
                    topicId,
                    partition,
                    start,
                    end,
                    tombstonesBelow,
                    bytes,
                    continues,
                    tieredEnd,
                    Math.max(start, tieredEnd));
        }
    }

    /**
     * The step is made in all logs.
     *
     * @param logs for the step NOTE
     */
    public record Result(List<Noted> logs) implements Response {
        public Result {
            logs = List.copyOf(logs);
        }
    }
}
