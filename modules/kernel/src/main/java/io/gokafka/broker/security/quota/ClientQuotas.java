package io.gokafka.broker.security.quota;

import io.gokafka.api.access.Quotas;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.Session;
import io.gokafka.broker.text.Hosts;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The broker's {@link Quotas}: a token bucket per entity and type, which usually holds one second's worth. Using more than that leaves a
 * debt, and the client waits until it is paid off.
 */
public final class ClientQuotas implements Quotas {

    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final long MAX_DEBT = Duration.ofHours(1).toNanos();

    /** Kafka's default of eleven one-second windows. */
    private static final long MUTATION_BURST = 11 * SECOND;

    /** Large, because the refund for a failed request would turn a capped debt into credit. Still fits in an int of milliseconds. */
    private static final long MAX_MUTATION_DEBT = Duration.ofDays(20).toNanos();

    private static final int MAX_BUCKETS = 50_000;
    private static final int MAX_CLIENT_ID_LENGTH = 255;

    /** The key includes the rate, so that a new limit starts without the old one's debt. */
    private record Bucket(QuotaEntity owner, QuotaType type, double rate) {}

    private final Supplier<Map<QuotaEntity, Map<QuotaType, Double>>> quotas;
    private final Predicate<RequestContext> isBroker;
    private final LongSupplier nanos;
    private final UserMeters meters;

    /** When each bucket will have paid off its usage, least recently used first. */
    private final SequencedMap<Bucket, Long> paidAt = new LinkedHashMap<>();

    /** Brokers have no quotas. */
    public ClientQuotas(
            Supplier<Map<QuotaEntity, Map<QuotaType, Double>>> quotas,
            Predicate<RequestContext> isBroker,
            LongSupplier nanos) {
        this(quotas, isBroker, nanos, new UserMeters(false, nanos));
    }

    /** Creates quotas that also report all usage to the meters, even for clients without a quota. */
    public ClientQuotas(
            Supplier<Map<QuotaEntity, Map<QuotaType, Double>>> quotas,
            Predicate<RequestContext> isBroker,
            LongSupplier nanos,
            UserMeters meters) {
        this.quotas = quotas;
        this.isBroker = isBroker;
        this.nanos = nanos;
        this.meters = meters;
    }

    /** Each user's usage. */
    public UserMeters meters() {
        return meters;
    }

    @Override
    public Runnable connected(Session session) {
        return meters.connected(session.user());
    }

    @Override
    public int use(RequestContext client, QuotaType type, long amount) {
        Bucket bucket = bucketOf(client, type);
        int millis = bucket == null ? 0 : take(bucket, amount);
        count(client, type, amount, millis);
        return millis;
    }

    @Override
    public int reserve(RequestContext client, QuotaType type, long amount, int maxWaitMillis) {
        Bucket bucket = bucketOf(client, type);
        int millis = bucket == null ? 0 : reserve(bucket, amount, maxWaitMillis);
        count(client, type, millis <= maxWaitMillis ? amount : 0, millis);
        return millis;
    }

    private void count(RequestContext client, QuotaType type, long amount, int throttledMillis) {
        boolean changesMeter = throttledMillis > 0 || (amount != 0 && type != QuotaType.REQUEST_PERCENTAGE);
        if (changesMeter && !isBroker.test(client)) {
            meters.count(client.session().user(), type, amount, throttledMillis);
        }
    }

    private synchronized int reserve(Bucket bucket, long amount, int maxWaitMillis) {
        int millis = take(bucket, 0);
        if (millis <= maxWaitMillis) {
            var _ = take(bucket, amount);
        }
        return millis;
    }

    @Override
    public OptionalDouble rate(RequestContext client, QuotaType type) {
        Bucket bucket = bucketOf(client, type);
        return bucket == null ? OptionalDouble.empty() : OptionalDouble.of(bucket.rate());
    }

    /** Caps a fetch at the client's byte quota for one second, since a large response would leave it throttled for minutes. */
    public Fetch limit(Fetch fetch, RequestContext client) {
        Bucket bucket = bucketOf(client, QuotaType.CONSUMER_BYTE_RATE);
        if (bucket == null || fetch.maxBytes() <= bucket.rate()) {
            return fetch;
        }
        return fetch.withMaxBytes((int) Math.ceil(bucket.rate()));
    }

    /** Caps a share fetch in the same way, since its locks would expire while its acknowledgments are throttled. */
    public ShareFetch limit(ShareFetch fetch, RequestContext client) {
        Bucket bucket = bucketOf(client, QuotaType.CONSUMER_BYTE_RATE);
        return bucket == null ? fetch : fetch.withMaxBytes((int) Math.ceil(bucket.rate()));
    }

    private synchronized int take(Bucket bucket, long amount) {
        long now = nanos.getAsLong();
        boolean isMutation = bucket.type() == QuotaType.CONTROLLER_MUTATION_RATE;
        long burst = isMutation ? MUTATION_BURST : SECOND;
        long debt = Math.max(-burst, paidAt.getOrDefault(bucket, now - burst) - now);
        debt = (long)
                Math.min((double) (isMutation ? MAX_MUTATION_DEBT : MAX_DEBT), debt + amount / bucket.rate() * SECOND);
        paidAt.putLast(bucket, now + debt);
        if (paidAt.size() > MAX_BUCKETS) {
            paidAt.pollFirstEntry();
        }
        return (int) TimeUnit.NANOSECONDS.toMillis(Math.max(0, debt));
    }

    /**
     * Follows Kafka's precedence: this user, the default user, no user; and within each, this client ID, the default client ID, no client
     * ID.
     */
    private @Nullable Bucket bucketOf(RequestContext client, QuotaType type) {
        Map<QuotaEntity, Map<QuotaType, Double>> all = quotas.get();
        if (all.isEmpty() || isBroker.test(client)) {
            return null;
        }
        if (type == QuotaType.CONNECTION_CREATION_RATE) {
            return bucketOfAddress(Hosts.of(client.remote()), all);
        }
        String name = client.session().user();
        String id = client.clientId().substring(0, Math.min(client.clientId().length(), MAX_CLIENT_ID_LENGTH));
        for (Optional<String> user : choices(name)) {
            for (Optional<String> clientId : choices(id)) {
                Double limit = all.getOrDefault(new QuotaEntity(user, clientId), Map.of())
                        .get(type);
                if (limit != null) {
                    return new Bucket(
                            new QuotaEntity(user.map(_ -> name), clientId.map(_ -> id)), type, limit * type.unit());
                }
            }
        }
        return null;
    }

    private static @Nullable Bucket bucketOfAddress(String host, Map<QuotaEntity, Map<QuotaType, Double>> all) {
        QuotaEntity own = QuotaEntity.ofIp(host);
        Map<QuotaType, Double> limits = all.get(own);
        if (limits == null && host.contains(":")) { // an IPv6 address has several notations
            limits = all.entrySet().stream()
                    .filter(each -> each.getKey()
                            .ip()
                            .filter(ip -> ip.contains(":") && Hosts.covers(ip, host))
                            .isPresent())
                    .map(Map.Entry::getValue)
                    .findAny()
                    .orElse(null);
        }
        Double limit = (limits == null ? all.getOrDefault(QuotaEntity.ofIp(QuotaEntity.DEFAULT), Map.of()) : limits)
                .get(QuotaType.CONNECTION_CREATION_RATE);
        return limit == null ? null : new Bucket(own, QuotaType.CONNECTION_CREATION_RATE, limit);
    }

    private static List<Optional<String>> choices(String name) {
        return List.of(Optional.of(name), Optional.of(QuotaEntity.DEFAULT), Optional.empty());
    }
}
