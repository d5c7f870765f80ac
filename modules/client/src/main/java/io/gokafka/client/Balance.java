package io.gokafka.client;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.AlterBalance;
import io.gokafka.api.request.DescribeBalance;
import io.gokafka.api.request.DrainBroker;
import io.gokafka.api.request.PinPartitions;
import io.gokafka.client.cluster.Caller;
import java.util.List;

/**
 * Manages automatic balancing, repair and draining. Every method blocks for at most the operation timeout, and fails with {@link
 * io.gokafka.api.request.RequestException} or {@link OperationTimeoutException}. A change is committed when its method returns.
 *
 * <p><b>Threading.</b> Thread-safe.
 *
 * {@snippet :
 * void start(GokafkaClient client) {
 *     client.balance().pin("orders", List.of());
 *     System.out.println(client.balance().dryRun());
 *     client.balance().start();
 * }
 * }
 */
public final class Balance {
    private final Caller caller;

    Balance(Caller caller) {
        this.caller = caller;
    }

    /** Describes what balancing and repair are doing. */
    public DescribeBalance.Result describe() {
        return caller.ask(new DescribeBalance(false));
    }

    /** Computes a plan for the cluster's current state, without moving anything. */
    public DescribeBalance.Result dryRun() {
        return caller.ask(new DescribeBalance(true));
    }

    /** Starts balancing and repair after an upgrade or a pause. */
    public void start() {
        caller.ask(new AlterBalance(false));
    }

    /** Pauses balancing and repair. Moves in progress continue. */
    public void pause() {
        caller.ask(new AlterBalance(true));
    }

    /** Excludes a topic's partitions from balancing. An empty list means all of them. */
    public void pin(String topic, List<Integer> partitions) {
        caller.ask(new PinPartitions(topic, partitions, false));
    }

    /** Includes a topic's partitions in balancing again. An empty list means all of them. */
    public void unpin(String topic, List<Integer> partitions) {
        caller.ask(new PinPartitions(topic, partitions, true));
    }

    /** Drains a broker; see {@link DrainBroker}. Leadership moves within seconds after this method returns. */
    public void drain(BrokerId id) {
        caller.ask(new DrainBroker(id, false));
    }

    /** Stops draining a broker. */
    public void cancelDrain(BrokerId id) {
        caller.ask(new DrainBroker(id, true));
    }
}
