package io.gokafka.broker.feature.balance;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.Metadata;
import io.gokafka.broker.feature.balance.plan.Plan;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Everything that the {@link Balancer} reads from or does to the cluster. Thread-safe. */
interface ClusterAccess {
    /** This broker's role in the metadata quorum. */
    enum Role {
        LEADER,
        FOLLOWER,
        /** No leader is known, or this broker has just been elected. */
        UNDECIDED
    }

    Role role();

    ClusterImage image();

    /** The brokers in an image, and whether this one can reach them. */
    List<BrokerInfo> brokers(ClusterImage image);

    /** The leaders and the in-sync replicas of a topic's partitions. */
    List<Metadata.Partition> describe(ClusterImage.Topic topic);

    /**
     * Queries these brokers, and waits for all responses.
     *
     * @throws io.gokafka.api.request.RequestException if any of them does not respond
     */
    BrokerStats ask(List<BrokerId> brokers) throws InterruptedException;

    /** Runs the planner on a platform thread, and waits for the plan. */
    Plan compute(Supplier<Plan> planning);

    /**
     * Changes the metadata, and waits for the commit.
     *
     * @throws io.gokafka.api.request.RequestException if the change failed or its outcome is unknown
     */
    void change(Function<ClusterImage, List<ClusterRecord>> decision) throws InterruptedException;
}
