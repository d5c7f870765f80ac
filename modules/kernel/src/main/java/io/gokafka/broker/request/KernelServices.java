package io.gokafka.broker.request;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.clock.BrokerClock;
import io.gokafka.broker.disk.DiskSpace;
import io.gokafka.broker.hosting.HostedPartitions;
import io.gokafka.broker.hosting.InternalTopics;
import io.gokafka.broker.hosting.LeaderReports;
import io.gokafka.broker.metadata.ClusterMetadata;
import io.gokafka.broker.peer.MetadataLeader;
import io.gokafka.broker.peer.PartitionLeaders;
import io.gokafka.broker.peer.Peers;
import io.gokafka.broker.security.BrokerSecurity;

/**
 * The parts of the kernel that handlers and features work with. All are safe for use by several threads.
 *
 * @param version the broker's version
 * @param metadata this broker's replica of the cluster's metadata
 * @param directory which brokers there are, and which broker leads which partition
 * @param hosted the partitions of this broker
 * @param peers sends requests to other brokers
 * @param leader passes changes on to the leader of the metadata
 * @param reports tells the cluster of the elections that this broker has won
 * @param router answers requests, without a check of rights
 * @param failures turns exceptions into the errors that clients know
 * @param clock the time of day that the brokers agree on
 */
public record KernelServices(
        BrokerId self,
        String version,
        ClusterMetadata metadata,
        ClusterDirectory directory,
        HostedPartitions hosted,
        Peers peers,
        MetadataLeader leader,
        LeaderReports reports,
        DiskSpace space,
        BrokerSecurity security,
        RequestRouter router,
        InternalTopics internalTopics,
        TopicCreation topicCreation,
        ProducerIds producerIds,
        Failures failures,
        BrokerClock clock) {
    /** Makes the parts that depend only on these. The caller closes {@link #reports}. */
    public static KernelServices of(
            String version,
            ClusterDirectory directory,
            Peers peers,
            DiskSpace space,
            BrokerSecurity security,
            RequestRouter router,
            BrokerClock clock) {
        BrokerId self = directory.self();
        ClusterMetadata metadata = directory.metadata();
        HostedPartitions hosted = directory.hosted();
        MetadataLeader leader = new MetadataLeader(self, metadata, peers);
        InternalTopics internalTopics = new InternalTopics();
        return new KernelServices(
                self,
                version,
                metadata,
                directory,
                hosted,
                peers,
                leader,
                new LeaderReports(self, metadata, leader, hosted.absences()),
                space,
                security,
                router,
                internalTopics,
                new TopicCreation(metadata, leader, directory, internalTopics),
                new ProducerIds(metadata, leader),
                new Failures(directory),
                clock);
    }

    /** Calls this broker and other brokers. */
    public ClusterCaller caller() {
        return new ClusterCaller(this);
    }

    /** Asks the leaders of partitions. */
    public PartitionLeaders partitionLeaders() {
        return peers::askLeaders;
    }
}
