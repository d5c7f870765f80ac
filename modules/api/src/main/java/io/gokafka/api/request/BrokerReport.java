package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * What a broker's process tells another broker of itself: who the process is, how far its disk has come, and what it knows of the caller.
 *
 * @param id the broker's name
 * @param directory identifies the data directory
 * @param process identifies this start of the broker
 * @param stage how far the start has come
 * @param knowsLeader whether the process knows a leader of the metadata
 * @param disk the health of the data directory's disk
 * @param history where the latest starts on the directory have ended, oldest first. All marks are durable
 * @param createdAt when the directory got its cluster, in milliseconds since 1970; 0 when an earlier version made the directory
 * @param seenOfCaller how far the process has seen the caller's disk come
 * @param reachesCaller whether a process with the caller's name takes part in replication now
 * @param members where the members take requests; only for a caller of another cluster
 */
public record BrokerReport(
        BrokerId id,
        UUID directory,
        UUID process,
        Stage stage,
        boolean knowsLeader,
        DiskState disk,
        List<DiskMark> history,
        long createdAt,
        Optional<DiskMark> seenOfCaller,
        boolean reachesCaller,
        Map<BrokerId, HostPort> members) {
    public BrokerReport {
        history = List.copyOf(history);
        members = Copies.of(members);
    }

    /** The steps of a start, in their order. */
    public enum Stage {
        /** The process has changed nothing yet. */
        STARTING,
        /** The process takes part in replication. */
        ADMITTED,
        /** The metadata has taken note of the process, which serves clients. */
        SERVING
    }

    /** The health of a disk. */
    public enum DiskState {
        /** The disk answers, and has space. */
        WELL,
        /** A write has lately taken more than a third of {@code disk-stall-timeout}. */
        SLOW,
        /** Less than {@code disk-reserve} is free. */
        FULL,
        /** A write has taken more than {@code disk-stall-timeout}, and the disk has not been quick for some seconds since. */
        STALLED
    }

    /**
     * How far a data directory has come.
     *
     * @param start counts the starts on the directory, from 1
     * @param process identifies that start. Two copies of a directory reach the same count with different processes
     * @param step grows about once a second while that process runs
     */
    public record DiskMark(UUID directory, long start, UUID process, long step) {}
}
