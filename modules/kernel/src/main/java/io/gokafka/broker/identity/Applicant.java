package io.gokafka.broker.identity;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.BrokerReport;
import io.gokafka.api.request.BrokerReport.DiskMark;
import io.gokafka.api.request.BrokerReport.Stage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** A process that wants to take part in a cluster under a member's ID, and everything that is known about it. */
public sealed interface Applicant {
    /**
     * A process whose disk belongs to a cluster, as seen by the process itself.
     *
     * @param path the data directory, for messages
     * @param fenced the replaced directories that the process knows about locally
     * @param members the members' request addresses, including this broker's
     * @param createdAt see {@link BrokerReport#createdAt}
     * @param now the time in epoch milliseconds
     * @param answers the responses to the process's own calls. An incoming request could be from any client, so it proves nothing
     */
    record Member(
            String clusterId,
            BrokerId id,
            String path,
            DiskHistory disk,
            UUID process,
            Stage stage,
            Address address,
            List<UUID> fenced,
            Map<BrokerId, HostPort> members,
            long createdAt,
            long now,
            List<Answer> answers)
            implements Applicant {}

    /**
     * A process with an empty disk or different addresses that asks to take a member's place, as seen by the metadata leader.
     *
     * @param runsAt the member's address, if the member's own process responds there
     * @param isConnected whether another process is still replicating under this ID
     * @param mayBeRestarting whether the member had a different address, and has been absent for less than {@link AdmissionRules#ABSENCE}
     * @param needing the partitions that have not shown a majority without the member's disk
     * @param canRecover whether the consensus plugin supports {@code topics recover}
     */
    record Successor(
            BrokerId id,
            Optional<HostPort> runsAt,
            boolean isConnected,
            boolean mayBeRestarting,
            List<TopicPartition> needing,
            boolean canRecover)
            implements Applicant {}

    /** How a process's Raft address compares with the one stored on its disk. */
    enum Address {
        /** The address is the same, or the cluster has no other member. */
        SAME,
        /** The broker has moved, or the disk is a copy. */
        NEW,
        /**
         * Like {@link #NEW}, but no member was responding less than {@link AdmissionRules#ABSENCE} ago, so the original may be starting
         * too.
         */
        NEW_AFTER_OUTAGE,
        /** Like {@link #NEW}, but the operator has listed the members' addresses in {@code raft-peers}. */
        NEW_WITH_PEERS
    }

    /**
     * The response of a broker that belongs to a cluster.
     *
     * @param fenced the directories that the broker knows have been replaced
     * @param seenBefore the latest mark of the broker's disk that the caller had seen before the call; empty if it had seen none
     */
    record Answer(
            HostPort address, String clusterId, List<UUID> fenced, BrokerReport report, Optional<DiskMark> seenBefore) {
        /** The disk history of the responding broker. */
        public DiskHistory disk() {
            return new DiskHistory(report.directory(), report.history());
        }
    }
}
