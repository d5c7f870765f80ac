package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A broker process's report to a peer: its identity, the progress of its data directory, and what it knows about the caller.
 *
 * @param id the broker's name
 * @param directory identifies the data directory
 * @param process identifies this run of the broker
 * @param stage how far startup has progressed
 * @param knowsLeader whether the process knows a metadata leader
 * @param disk the health of the data directory's disk
 * @param history the final marks of the latest runs on this directory, oldest first; all of them are durable
 * @param createdAt when the directory joined its cluster, in milliseconds since the epoch; 0 if the directory does not record it
 * @param seenOfCaller the latest mark of the caller's disk that this process has seen
 * @param reachesCaller whether a process with the caller's name is currently taking part in replication
 * @param members the members' request addresses; set only for a caller from another cluster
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

    /** The stages of startup, in order. */
    public enum Stage {
        /** The process has changed nothing yet. */
        STARTING,
        /** The process takes part in replication. */
        ADMITTED,
        /** The process is registered in the metadata and serves clients. */
        SERVING
    }

    /** The health of a disk. */
    public enum DiskState {
        /** The disk is responsive and has free space. */
        WELL,
        /** A recent write took more than a third of {@code disk-stall-timeout}. */
        SLOW,
        /** Less than {@code disk-reserve} is free. */
        FULL,
        /** A write took more than {@code disk-stall-timeout}, and the disk has not yet been fast again for several seconds. */
        STALLED
    }

    /**
     * A point in a data directory's history.
     *
     * @param start the number of the broker run on this directory, starting at 1
     * @param process identifies that run; two copies of a directory reach the same number with different processes
     * @param step a counter that increases about once a second while the process runs
     */
    public record DiskMark(UUID directory, long start, UUID process, long step) {}
}
