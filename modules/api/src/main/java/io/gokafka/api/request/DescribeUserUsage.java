package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.time.Duration;
import java.util.List;

/**
 * Resource usage per user. The receiving broker collects statistics from all brokers, waiting about two seconds for an unresponsive one. A client
 * that may not describe the cluster gets only its own user.
 *
 * <p>The statistics are kept in memory. A broker counts from startup, and forgets a user after an hour without connections and traffic.
 */
public record DescribeUserUsage() implements Request<DescribeUserUsage.Result> {
    /** The name under which a broker aggregates the users beyond its first 1,000. */
    public static final String OTHERS = "(others)";

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The statistics, which may be a second old.
     *
     * @param users sorted by name
     * @param onlyOwn whether other users are left out, because the client may not describe the cluster
     * @param missing the brokers whose statistics are missing from {@code users}
     */
    public record Result(List<User> users, boolean onlyOwn, List<MissingBroker> missing) implements Response {
        public Result {
            users = List.copyOf(users);
            missing = List.copyOf(missing);
        }
    }

    /**
     * One user. Bytes are those that quotas count. The rates and the percentage cover the last 10 to 20 seconds.
     *
     * @param name {@code ANONYMOUS} for unauthenticated clients
     * @param connections open connections across all client ports
     * @param bytesIn produced bytes
     * @param bytesOut consumed bytes
     * @param throttled how long the user was over a quota, on the broker where that time is longest
     * @param bytesInRate produced bytes per second
     * @param bytesOutRate consumed bytes per second
     * @param throttledPercent 0 to 100: the recent share of throttled time, on the broker where that share is largest
     */
    public record User(
            String name,
            int connections,
            long bytesIn,
            long bytesOut,
            Duration throttled,
            long bytesInRate,
            long bytesOutRate,
            int throttledPercent) {}

    /**
     * A broker that did not report its statistics.
     *
     * @param reason human-readable text that continues a sentence that begins with the broker's name
     */
    public record MissingBroker(BrokerId broker, String reason) {}
}
