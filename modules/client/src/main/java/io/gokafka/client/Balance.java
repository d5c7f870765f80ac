package io.gokafka.client;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.AlterBalance;
import io.gokafka.api.request.DescribeBalance;
import io.gokafka.api.request.DrainBroker;
import io.gokafka.api.request.PinPartitions;
import io.gokafka.client.cluster.Caller;
import java.util.List;

/**
 * Administration of balance, repair and draining. Every method blocks, at most for the operation timeout; it fails with {@link
 * io.gokafka.api.request.RequestException} or {@link OperationTimeoutException}. The code is {@code UNSUPPORTED} until all brokers are upgraded.
 * The cluster's metadata has stored a change when its method returns.
 *
 * {@snippet :
 * void start(GokafkaClient client) {
 *     client.balance().pin("orders", List.of());
 *     System.out.println(client.balance().dryRun());
 *     client.balance().start();
 * }
 * }
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
public final class Balance {
    private final Caller caller;

    Balance(Caller caller) {
        this.caller = caller;
    }

    /** What balance and repair are doing. */
    public DescribeBalance.Result describe() {
        return caller.ask(new DescribeBalance(false));
    }

    /** A plan for the cluster as it is now. Nothing is moved. */
    public DescribeBalance.Result dryRun() {
        return caller.ask(new DescribeBalance(true));
    }

    /** Starts balance and repair, after an upgrade or a pause. */
    public void start() {
        caller.ask(new AlterBalance(false));
    }

    /** Pauses balance and repair. Moves in progress go on. */
    public void pause() {
        caller.ask(new AlterBalance(true));
    }

    /** Keeps balance away from some partitions of a topic; from all its partitions when the list is empty. */
    public void pin(String topic, List<Integer> partitions) {
        caller.ask(new PinPartitions(topic, partitions, false));
    }

    /** Hands some partitions of a topic back to balance; all its partitions when the list is empty. */
    public void unpin(String topic, List<Integer> partitions) {
        caller.ask(new PinPartitions(topic, partitions, true));
    }

    /** Drains a broker; see {@link DrainBroker}. Leadership moves in the seconds after this method has returned. */
    public void drain(BrokerId id) {
        caller.ask(new DrainBroker(id, false));
    }

    /** Ends the drain of a broker. */
    public void cancelDrain(BrokerId id) {
        caller.ask(new DrainBroker(id, true));
    }
}
