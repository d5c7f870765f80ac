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

/** A process that wants to take part in a cluster under a member's name, with all that is known of the process. */
public sealed interface Applicant {
    /**
     * A process whose disk belongs to a cluster, as the process sees itself.
     *
     * @param path the data directory, for messages
     * @param fenced the replaced directories that the process knows of by itself
     * @param members where the members take requests, this broker included
     * @param createdAt see {@link BrokerReport#createdAt}
     * @param now in milliseconds since 1970
     * @param answers to the process's own calls. A request could be any client's, and so proves nothing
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
     * A process that asks for a member's place with an empty disk or with other addresses, as the metadata's leader sees the process.
     *
     * @param runsAt the member's address, if the member's own process answers there
     * @param isConnected whether another process still replicates under the name
     * @param mayBeRestarting whether the member had another address, and has been absent for less than {@link AdmissionRules#ABSENCE}
     * @param needing the partitions that have shown no majority without the member's disk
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

    /** How the raft address of a process compares with the address that its disk remembers. */
    enum Address {
        /** The address is the same, or the cluster has no other member. */
        SAME,
        /** The broker has moved, or the disk is a copy. */
        NEW,
        /** As {@link #NEW}, and no member answered until less than {@link AdmissionRules#ABSENCE} ago. The original may be starting too. */
        NEW_AFTER_OUTAGE,
        /** As {@link #NEW}, and the operator has named the members' addresses by {@code raft-peers}. */
        NEW_WITH_PEERS
    }

    /**
     * The answer of a broker that belongs to a cluster.
     *
     * @param fenced the directories that the broker knows to be replaced
     * @param seenBefore how far the caller had seen the broker's disk come before the call. Empty for a broker of an earlier version
     */
    record Answer(
            HostPort address, String clusterId, List<UUID> fenced, BrokerReport report, Optional<DiskMark> seenBefore) {
        /** The disk of the broker that answers. */
        public DiskHistory disk() {
            return new DiskHistory(report.directory(), report.history());
        }
    }
}
