package io.gokafka.broker.request;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.clock.BrokerClock;
import io.gokafka.broker.disk.DiskSpace;
import io.gokafka.broker.hosting.HostedPartitions;
import io.gokafka.broker.hosting.InternalTopics;
import io.gokafka.broker.hosting.LeaderReports;
import io.gokafka.broker.hosting.LeaderTransfers;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.peer.MetadataLeader;
import io.gokafka.broker.peer.Peers;
import io.gokafka.broker.security.BrokerSecurity;

/** The {@link Kernel} with full access to its components, for the kernel's own handlers. */
public record KernelServices(
        BrokerId self,
        String version,
        ClusterMetadata metadata,
        ClusterDirectory directory,
        HostedPartitions hosted,
        Peers peers,
        MetadataLeader leader,
        MetadataBarrier barrier,
        LeaderReports reports,
        LeaderTransfers transfers,
        DiskSpace space,
        BrokerSecurity security,
        RequestRouter router,
        InternalTopics internalTopics,
        TopicCreation topicCreation,
        ProducerIds producerIds,
        Failures failures,
        BrokerClock clock)
        implements Kernel {
    /** Creates the components that depend only on the arguments. The caller must close {@link #reports}. */
    public static KernelServices of(
            String version,
            ClusterDirectory directory,
            Peers peers,
            LeaderTransfers transfers,
            DiskSpace space,
            BrokerSecurity security,
            RequestRouter router,
            BrokerClock clock) {
        BrokerId self = directory.self();
        ClusterMetadata metadata = directory.metadata();
        HostedPartitions hosted = directory.hosted();
        MetadataLeader leader = new MetadataLeader(self, metadata, peers);
        MetadataBarrier barrier = new MetadataBarrier(directory, leader, peers, security.users(), router);
        InternalTopics internalTopics = new InternalTopics();
        return new KernelServices(
                self,
                version,
                metadata,
                directory,
                hosted,
                peers,
                leader,
                barrier,
                new LeaderReports(self, metadata, leader, hosted.absences()),
                transfers,
                space,
                security,
                router,
                internalTopics,
                new TopicCreation(metadata, leader, barrier, directory, internalTopics),
                new ProducerIds(metadata, leader),
                new Failures(directory),
                clock);
    }
}
