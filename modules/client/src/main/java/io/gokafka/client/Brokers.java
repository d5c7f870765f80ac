package io.gokafka.client;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.AlterBrokerConfig;
import io.gokafka.api.request.AlterLogLevels;
import io.gokafka.api.request.AlterThrottle;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.DescribeBrokerConfig;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeLogs;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.DescribeThrottles;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RaiseFeatureLevel;
import io.gokafka.api.request.RemoveBroker;
import io.gokafka.client.cluster.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Administration of brokers. Every method blocks, at most for the operation timeout; it fails with
 * {@link io.gokafka.api.request.RequestException} or {@link OperationTimeoutException}.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 *
 * {@snippet :
 * void print(GokafkaClient client) {
 *     for (BrokerInfo broker : client.brokers().list()) {
 *         if (broker.alive()) {
 *             System.out.println(client.brokers().describe(broker.id()));
 *         }
 *     }
 * }
 * }
 */
public final class Brokers {
    private final Caller caller;

    Brokers(Caller caller) {
        this.caller = caller;
    }

    /** The cluster as the broker that answers knows it, with all its topics. */
    public Metadata.Result cluster() {
        return caller.metadata(new Metadata(List.of(), true, false));
    }

    /**
     * The cluster without its topics, as each broker that has answered this client knows it, by that broker's address. A broker that knows no
     * leader of the metadata may have given old topics, settings and rights. A broker that does not answer now is left out.
     *
     * @param atMost how long to wait for answers, above 0
     */
    public Map<HostPort, Metadata.Result> views(Duration atMost) {
        return caller.whoeverHasAnswered(new Metadata(List.of(), false, false), atMost);
    }

    /** The members of the cluster, dead ones too, in the order of their numbers. */
    public List<BrokerInfo> list() {
        return caller.metadata(new Metadata(List.of(), false, false)).brokers();
    }

    /**
     * Has a broker describe itself.
     *
     * @throws io.gokafka.api.request.RequestException of code {@code UNKNOWN_BROKER} when it is no member, {@code UNAVAILABLE}
     *     when it cannot be reached; one attempt is made
     */
    public DescribeBroker.Result describe(BrokerId id) {
        return caller.broker(id, new DescribeBroker());
    }

    /**
     * Has the members describe themselves, side by side, that are alive: those are left out that do not answer in time.
     *
     * @param atMost how long to wait for answers, above 0
     */
    public List<DescribeBroker.Result> describeAll(Duration atMost) {
        return caller.whoeverAnswers(new DescribeBroker(), atMost);
    }

    /**
     * What the logs of a broker take on its disk, as the broker itself says.
     *
     * @throws io.gokafka.api.request.RequestException as {@link #describe}
     */
    public DescribeLogs.Result logs(BrokerId id) {
        return caller.broker(id, new DescribeLogs(Optional.empty()));
    }

    /**
     * Takes a broker, dead or alive, out of the cluster for good. When this fails, the broker may go on leaving until it is done
     * again, or {@linkplain #cancelRemoval given up}.
     *
     * @throws io.gokafka.api.request.RequestException of code {@code UNKNOWN_BROKER} when it is no member
     */
    public void remove(BrokerId id) {
        caller.ask(
                new RemoveBroker(id),
                failure -> failure.code() == ErrorCode.UNKNOWN_BROKER
                        ? Optional.of(new RemoveBroker.Result())
                        : Optional.empty());
    }

    /**
     * Gives the removal of a broker up that is not complete: it stays, and partitions that are on their way from it go back.
     *
     * @throws io.gokafka.api.request.RequestException of code {@code INVALID_REQUEST} when it is not being removed,
     *     {@code UNKNOWN_BROKER} when it is no member, or none any more
     */
    public void cancelRemoval(BrokerId id) {
        caller.ask(
                new RemoveBroker(id, true),
                failure -> failure.code() == ErrorCode.INVALID_REQUEST
                        ? Optional.of(new RemoveBroker.Result())
                        : Optional.empty());
    }

    /**
     * Raises the cluster's feature level for good; see {@link RaiseFeatureLevel} for the errors.
     *
     * @param level empty for the highest level that any broker knows
     * @param validateOnly only say whether it could be done
     */
    public RaiseFeatureLevel.Result raiseFeatureLevel(OptionalInt level, boolean validateOnly) {
        return caller.ask(new RaiseFeatureLevel(level, validateOnly));
    }

    /**
     * The settings that can change while brokers run, each with its source.
     *
     * @param broker a running broker; empty for the values of a broker without values of its own
     */
    public List<DescribeConfig.Entry> settings(Optional<BrokerId> broker) {
        return caller.ask(new DescribeBrokerConfig(broker)).entries();
    }

    /**
     * Changes those settings; see {@link AlterBrokerConfig} for the errors.
     *
     * @param broker empty for the whole cluster
     * @param validateOnly only say whether it could be done
     */
    public void alterSettings(Optional<BrokerId> broker, List<AlterTopicConfig.Change> changes, boolean validateOnly) {
        caller.ask(new AlterBrokerConfig(broker, changes, false, validateOnly));
    }

    /** How fast brokers may copy partitions to new replicas. */
    public DescribeThrottles.Result throttles() {
        return caller.ask(new DescribeThrottles());
    }

    /**
     * Changes how fast brokers copy partitions to new replicas; see {@link AlterThrottle}.
     *
     * @param broker empty for the cluster's rates, which apply to the brokers without their own
     * @param send in bytes a second, or {@link AlterThrottle#REMOVE}; empty leaves the rate as it is
     * @param receive the same for what a broker receives
     */
    public void throttle(Optional<BrokerId> broker, OptionalLong send, OptionalLong receive) {
        caller.ask(new AlterThrottle(broker, send, receive, false));
    }

    /** The whole cluster at a glance: brokers, rates, moves with their progress, and what needs attention. */
    public DescribeStatus.Result status() {
        return caller.ask(new DescribeStatus());
    }

    /** Changes what a broker logs until its next start, and returns all its levels; see {@link AlterLogLevels}. */
    public Map<String, String> logLevels(BrokerId id, Map<String, String> changes) {
        return caller.broker(id, new AlterLogLevels(changes, false)).levels();
    }
}
