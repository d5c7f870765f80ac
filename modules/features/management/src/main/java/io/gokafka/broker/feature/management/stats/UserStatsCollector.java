package io.gokafka.broker.feature.management.stats;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.DescribeUserUsage;
import io.gokafka.api.request.DescribeUserUsage.MissingBroker;
import io.gokafka.api.request.DescribeUserUsage.User;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.request.ClusterCaller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sums the per-user statistics of all brokers on demand. Any user may ask, so a result serves all requests of the next second.
 *
 * <p>Threading: thread-safe; blocks.
 */
public final class UserStatsCollector {
    private static final long MAX_AGE_NANOS = Duration.ofSeconds(1).toNanos();

    /** Reads one broker's statistics. */
    public interface Source {
        /** Empty if the broker has metrics disabled. Throws {@link RequestException}. */
        Optional<List<User>> usersOn(BrokerId broker) throws InterruptedException;
    }

    private final Supplier<List<BrokerInfo>> brokers;
    private final Source source;
    private final LongSupplier nanos;
    private final ReentrantLock lock = new ReentrantLock();
    private DescribeUserUsage.@Nullable Result latest;
    private long collectedAt;

    /** Sends no requests yet. */
    public UserStatsCollector(Supplier<List<BrokerInfo>> brokers, Source source, LongSupplier nanos) {
        this.brokers = brokers;
        this.source = source;
        this.nanos = nanos;
    }

    /** All users. */
    public DescribeUserUsage.Result all() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (latest == null || nanos.getAsLong() - collectedAt >= MAX_AGE_NANOS) {
                latest = collect();
                collectedAt = nanos.getAsLong();
            }
            return latest;
        } finally {
            lock.unlock();
        }
    }

    /** For a user who may not see the other users. */
    public DescribeUserUsage.Result only(String user) throws InterruptedException {
        DescribeUserUsage.Result all = all();
        return new DescribeUserUsage.Result(
                all.users().stream().filter(each -> each.name().equals(user)).toList(), true, all.missing());
    }

    private DescribeUserUsage.Result collect() throws InterruptedException {
        Map<String, User> users = new ConcurrentSkipListMap<>();
        Map<BrokerId, MissingBroker> missing = new ConcurrentSkipListMap<>();
        ClusterCaller.forEach(
                brokers.get(),
                broker -> addUsers(broker, users)
                        .ifPresent(reason -> missing.put(broker.id(), new MissingBroker(broker.id(), reason))));
        return new DescribeUserUsage.Result(List.copyOf(users.values()), false, List.copyOf(missing.values()));
    }

    /** Returns why the broker's statistics are missing, if they are. */
    private Optional<String> addUsers(BrokerInfo broker, Map<String, User> users) throws InterruptedException {
        if (!broker.alive()) {
            return Optional.of("is unreachable");
        }
        try {
            Optional<List<User>> reported = source.usersOn(broker.id());
            reported.orElse(List.of()).forEach(user -> users.merge(user.name(), user, UserStatsCollector::combine));
            return reported.isPresent() ? Optional.empty() : Optional.of("is running with metrics=false");
        } catch (RequestException _) {
            return Optional.of("is not responding");
        }
    }

    /** Brokers throttle at the same time, so a sum of their times could exceed the time that has passed. */
    private static User combine(User one, User other) {
        return new User(
                one.name(),
                one.connections() + other.connections(),
                one.bytesIn() + other.bytesIn(),
                one.bytesOut() + other.bytesOut(),
                one.throttled().compareTo(other.throttled()) > 0 ? one.throttled() : other.throttled(),
                one.bytesInRate() + other.bytesInRate(),
                one.bytesOutRate() + other.bytesOutRate(),
                Math.max(one.throttledPercent(), other.throttledPercent()));
    }
}
