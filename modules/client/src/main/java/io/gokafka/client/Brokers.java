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
 * Manages brokers. Every method blocks for at most the operation timeout, and fails with {@link io.gokafka.api.request.RequestException} or
 * {@link OperationTimeoutException}.
 *
 * <p><b>Threading.</b> Thread-safe.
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

    /** The responding broker's view of the cluster, with all topics. */
    public Metadata.Result cluster() {
        return caller.metadata(new Metadata(List.of(), true, false));
    }

    /**
     * The view of the cluster, without topics, of each broker that has responded to this client before, keyed by its address. A broker that
     * knows no metadata leader may have returned stale topics, settings and permissions. Brokers that do not respond now are omitted.
     *
     * @param timeout how long to wait for responses, greater than 0
     */
    public Map<HostPort, Metadata.Result> views(Duration timeout) {
        return caller.askKnownBrokers(new Metadata(List.of(), false, false), timeout);
    }

    /** The cluster's members, including dead ones, ordered by number. */
    public List<BrokerInfo> list() {
        return caller.metadata(new Metadata(List.of(), false, false)).brokers();
    }

    /**
     * Asks a broker to describe itself, without retrying.
     *
     * @throws io.gokafka.api.request.RequestException with code {@code UNKNOWN_BROKER} if it is not a member, or {@code UNAVAILABLE} if it
     *     is unreachable
     */
    public DescribeBroker.Result describe(BrokerId id) {
        return caller.broker(id, new DescribeBroker());
    }

    /**
     * Asks all live brokers in parallel to describe themselves, omitting those that do not respond in time.
     *
     * @param timeout how long to wait for responses, greater than 0
     */
    public List<DescribeBroker.Result> describeAll(Duration timeout) {
        return caller.askLiveBrokers(new DescribeBroker(), timeout);
    }

    /**
     * Asks a broker for the disk usage of its logs.
     *
     * @throws io.gokafka.api.request.RequestException as for {@link #describe}
     */
    public DescribeLogs.Result logs(BrokerId id) {
        return caller.broker(id, new DescribeLogs(Optional.empty()));
    }

    /**
     * Permanently removes a live or dead broker from the cluster. If this fails, the broker may remain in the leaving state until the
     * removal is repeated or {@linkplain #cancelRemoval canceled}.
     *
     * @throws io.gokafka.api.request.RequestException with code {@code UNKNOWN_BROKER} if it is not a member
     */
    public void remove(BrokerId id) {
        caller.ask(
                new RemoveBroker(id),
                failure -> failure.code() == ErrorCode.UNKNOWN_BROKER
                        ? Optional.of(new RemoveBroker.Result())
                        : Optional.empty());
    }

    /**
     * Cancels a broker's unfinished removal, which reverts the moves that are still taking partitions off it.
     *
     * @throws io.gokafka.api.request.RequestException with code {@code INVALID_REQUEST} if it is not being removed, or {@code
     *     UNKNOWN_BROKER} if it is not a member or has already been removed
     */
    public void cancelRemoval(BrokerId id) {
        caller.ask(
                new RemoveBroker(id, true),
                failure -> failure.code() == ErrorCode.INVALID_REQUEST
                        ? Optional.of(new RemoveBroker.Result())
                        : Optional.empty());
    }

    /**
     * Irreversibly raises the cluster's feature level; see {@link RaiseFeatureLevel} for the errors.
     *
     * @param level empty for the highest level that any broker supports
     * @param validateOnly whether to validate the request without applying it
     */
    public RaiseFeatureLevel.Result raiseFeatureLevel(OptionalInt level, boolean validateOnly) {
        return caller.ask(new RaiseFeatureLevel(level, validateOnly));
    }

    /**
     * The settings that can be changed at runtime, each with its source.
     *
     * @param broker a running broker; empty for the values that apply to brokers without overrides
     */
    public List<DescribeConfig.Entry> settings(Optional<BrokerId> broker) {
        return caller.ask(new DescribeBrokerConfig(broker)).entries();
    }

    /**
     * Changes runtime settings; see {@link AlterBrokerConfig} for the errors.
     *
     * @param broker empty for the whole cluster
     * @param validateOnly whether to validate the request without applying it
     */
    public void alterSettings(Optional<BrokerId> broker, List<AlterTopicConfig.Change> changes, boolean validateOnly) {
        caller.ask(new AlterBrokerConfig(broker, changes, false, validateOnly));
    }

    /** The rates at which brokers may copy partitions to new replicas. */
    public DescribeThrottles.Result throttles() {
        return caller.ask(new DescribeThrottles());
    }

    /**
     * Changes the rates at which brokers copy partitions to new replicas; see {@link AlterThrottle}.
     *
     * @param broker empty for the cluster-wide rates, which apply to brokers without their own
     * @param send the send rate in bytes per second, or {@link AlterThrottle#REMOVE}; empty leaves it unchanged
     * @param receive the receive rate, in the same form
     */
    public void throttle(Optional<BrokerId> broker, OptionalLong send, OptionalLong receive) {
        caller.ask(new AlterThrottle(broker, send, receive, false));
    }

    /** A summary of the whole cluster: brokers, rates, the progress of moves, and what needs attention. */
    public DescribeStatus.Result status() {
        return caller.ask(new DescribeStatus());
    }

    /** Changes a broker's log levels until it restarts, and returns all of them; see {@link AlterLogLevels}. */
    public Map<String, String> logLevels(BrokerId id, Map<String, String> changes) {
        return caller.broker(id, new AlterLogLevels(changes, false)).levels();
    }
}
