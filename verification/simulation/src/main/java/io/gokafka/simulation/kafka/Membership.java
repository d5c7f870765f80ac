package io.gokafka.simulation.kafka;

import io.gokafka.api.TopicPartition;
import java.util.List;

/** A consumer's place in its group. The heartbeat thread calls the methods that block. */
interface Membership {
    /**
     * What the member was last told.
     *
     * @param epoch the member's epoch, or the generation of a classic group
     */
    record View(String group, String id, int epoch, List<TopicPartition> partitions) {}

    View view();

    /** Joins the group or stays in it, and waits until the next heartbeat is due. */
    void heartbeat() throws InterruptedException;

    /** Gives all partitions up, and tells the coordinator once. */
    void leave() throws InterruptedException;
}
