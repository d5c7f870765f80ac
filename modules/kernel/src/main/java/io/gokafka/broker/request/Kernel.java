package io.gokafka.broker.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.stability.Unstable;
import io.gokafka.broker.clock.BrokerClock;
import io.gokafka.broker.disk.DiskSpace;
import io.gokafka.broker.hosting.LeaderReports;
import io.gokafka.broker.hosting.LocalPartitions;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.peer.MetadataLeader;
import io.gokafka.broker.peer.PartitionLeaders;
import io.gokafka.broker.peer.Peers;
import io.gokafka.broker.security.BrokerSecurity;

/** The kernel as features see it. All of its components are thread-safe and live as long as the broker. */
@Unstable
public interface Kernel {
    /** This broker. */
    BrokerId self();

    /** This broker's version. */
    String version();

    /** The wall-clock time that the brokers agree on. */
    BrokerClock clock();

    /** This broker's replica of the cluster's metadata. */
    MetadataAccess metadata();

    /** The partitions of this broker. */
    LocalPartitions hosted();

    /** Which brokers there are, and which broker leads which partition. */
    ClusterDirectory directory();

    /** Sends requests to other brokers. */
    Peers peers();

    /** Forwards changes to the metadata leader. */
    MetadataLeader leader();

    /** Makes an admin change visible on all healthy brokers before the client gets its response. */
    MetadataBarrier barrier();

    /** Handles requests without checking permissions. */
    RequestRouter router();

    /** Users, ACLs and quotas. */
    BrokerSecurity security();

    /** Creates internal topics on first use. */
    TopicCreation topicCreation();

    /** Allocates producer IDs. */
    ProducerIds producerIds();

    /** Notifies the cluster of the elections that this broker has won. */
    LeaderReports reports();

    /** The free space on this broker's disk. */
    DiskSpace space();

    /** Maps exceptions to client errors. */
    Failures failures();

    /** Calls this broker and other brokers. */
    default ClusterCaller caller() {
        return new ClusterCaller(this);
    }

    /** Queries partition leaders. */
    default PartitionLeaders partitionLeaders() {
        return peers()::askLeaders;
    }
}
