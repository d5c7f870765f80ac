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

/** The kernel as features see it. All parts live as long as the broker, and are safe for use by several threads. */
@Unstable
public interface Kernel {
    /** This broker. */
    BrokerId self();

    /** This broker's version. */
    String version();

    /** The time of day that the brokers agree on. */
    BrokerClock clock();

    /** This broker's replica of the cluster's metadata. */
    MetadataAccess metadata();

    /** The partitions of this broker. */
    LocalPartitions hosted();

    /** Which brokers there are, and which broker leads which partition. */
    ClusterDirectory directory();

    /** Sends requests to other brokers. */
    Peers peers();

    /** Passes changes on to the leader of the metadata. */
    MetadataLeader leader();

    /** Makes an admin change visible on all healthy brokers before the client gets its response. */
    MetadataBarrier barrier();

    /** Answers requests, without a check of rights. */
    RequestRouter router();

    /** Users, ACLs and quotas. */
    BrokerSecurity security();

    /** Creates internal topics at their first use. */
    TopicCreation topicCreation();

    /** Gives out producer ids. */
    ProducerIds producerIds();

    /** Tells the cluster of the elections that this broker has won. */
    LeaderReports reports();

    /** The free space on this broker's disk. */
    DiskSpace space();

    /** Turns exceptions into the errors that clients know. */
    Failures failures();

    /** Calls this broker and other brokers. */
    default ClusterCaller caller() {
        return new ClusterCaller(this);
    }

    /** Asks the leaders of partitions. */
    default PartitionLeaders partitionLeaders() {
        return peers()::askLeaders;
    }
}
