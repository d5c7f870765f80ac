package io.gokafka.common.request;

import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import java.util.List;
import java.util.UUID;

/**
 * Performs one step of a backup on the logs that a broker leads. Inter-broker only.
 *
 * @param attempt identifies the pins
 * @param step the step to perform
 * @param logs the logs to pin; empty for the other steps. Pinning no logs pauses the broker's moves and leadership transfers until the
 *     release
 */
public record PinLogs(UUID attempt, Step step, List<Log> logs) implements InternalRequest<PinLogs.Result> {
    public PinLogs {
        logs = List.copyOf(logs);
    }

    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** The steps, in order. */
    public enum Step {
        /** Confirms leadership, and protects records that are not backed up yet from retention and compaction. */
        PIN,
        /** Records the end offsets, without waiting. */
        NOTE,
        /** Confirms that leadership was held throughout. */
        CONFIRM,
        /** Releases the pins. */
        RELEASE
    }

    /**
     * A log and how much of it is already in the store.
     *
     * @param topicId the topic's ID
     * @param partition the partition's number
     * @param storedEnd the offset after the last stored record; 0 for none
     * @param fingerprint the fingerprint of the batch before that offset
     */
    public record Log(UUID topicId, int partition, long storedEnd, long fingerprint) {}

    /**
     * A log at the time of the backup.
     *
     * @param topicId the topic's ID
     * @param partition the partition's number
     * @param start the log start offset
     * @param end the high watermark
     * @param tombstonesBelow compaction may have removed tombstones and markers below this offset
     * @param bytes the size of the log
     * @param continues whether the stored records are still a prefix of this log
     * @param tieredEnd the offset below which records are in tiered storage; 0 for none
     * @param localStart the first offset on the leader's disk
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
            long localStart) {}

    /**
     * The step was performed on all logs.
     *
     * @param logs the recorded logs, for {@link Step#NOTE}
     */
    public record Result(List<Noted> logs) implements InternalResponse {
        public Result {
            logs = List.copyOf(logs);
        }
    }
}
