package io.gokafka.broker.feature.schema;

import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.schema.SchemaKey;
import io.gokafka.broker.feature.contract.SchemaDirectory;
import io.gokafka.broker.feature.schema.decision.Queries;
import io.gokafka.broker.feature.schema.state.StoredSchema;
import io.gokafka.broker.hosting.LocalPartitions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Looks up schemas by ID or GUID on any broker, in its replica or else in a cache of the registry leader's responses.
 *
 * <p>Threading: thread-safe.
 */
final class KnownSchemas implements SchemaDirectory {
    private static final int CACHED_CHARACTERS = 16 << 20;

    /** The longest that a broker without a replica takes to learn of a deletion. */
    private static final Duration FRESH = Duration.ofMinutes(1);

    /** How long a replica gets to replay a deletion that went through its broker. */
    private static final Duration AFTER_DELETION = Duration.ofSeconds(2);

    private record Cached(DescribeSchema.Result schema, long atNanos) {}

    private final LocalPartitions hosted;
    private final RegistryLeader leader;
    private final LongSupplier nanoTime;
    private final BoundedCache<SchemaKey, Cached> cache = new BoundedCache<>(CACHED_CHARACTERS);
    private volatile long deletedAtNanos;

    KnownSchemas(LocalPartitions hosted, RegistryLeader leader, LongSupplier nanoTime) {
        this.hosted = hosted;
        this.leader = leader;
        this.nanoTime = nanoTime;
        this.deletedAtNanos = nanoTime.getAsLong() - AFTER_DELETION.toNanos();
    }

    @Override
    public Optional<DescribeSchema.Result> known(SchemaKey key) {
        return replicated(key)
                .or(() -> cache.get(key)
                        .filter(each -> isWithin(FRESH, each.atNanos()))
                        .map(Cached::schema));
    }

    @Override
    public Optional<DescribeSchema.Result> find(SchemaKey key) throws InterruptedException {
        Optional<DescribeSchema.Result> known = known(key);
        return known.isPresent() ? known : confirmOrRecall(key, RequestContext.LOCAL);
    }

    @Override
    public Optional<DescribeSchema.Result> confirm(SchemaKey key) throws InterruptedException {
        return confirm(key, RequestContext.LOCAL);
    }

    /** The response to a request, if this broker can give it without waiting. */
    Optional<DescribeSchema.Result> respondImmediately(DescribeSchema request) {
        return request.detail() == DescribeSchema.Detail.CONFIRMED_VERSIONS || isWithin(AFTER_DELETION, deletedAtNanos)
                ? Optional.empty()
                : known(request.key()).map(schema -> trimmed(schema, request));
    }

    /** The leader's response to a request. Blocks. */
    DescribeSchema.Result respond(DescribeSchema request, RequestContext context) throws InterruptedException {
        Optional<DescribeSchema.Result> found = request.detail() == DescribeSchema.Detail.CONFIRMED_VERSIONS
                ? confirm(request.key(), context)
                : confirmOrRecall(request.key(), context);
        return trimmed(found.orElseThrow(() -> Queries.unknown(request.key())), request);
    }

    /** Call when a client has deleted versions through this broker, and so expects not to find them here. */
    void deleted() {
        deletedAtNanos = nanoTime.getAsLong();
        cache.clear();
    }

    /** An ID never changes its meaning, so a stale response is better than none. */
    private Optional<DescribeSchema.Result> confirmOrRecall(SchemaKey key, RequestContext context)
            throws InterruptedException {
        try {
            return confirm(key, context);
        } catch (RequestException e) {
            DescribeSchema.Result recalled =
                    replicated(key).or(() -> cache.get(key).map(Cached::schema)).orElseThrow(() -> e);
            remember(key, recalled); // otherwise every lookup would wait for the leader
            return Optional.of(recalled);
        }
    }

    private Optional<DescribeSchema.Result> confirm(SchemaKey key, RequestContext context) throws InterruptedException {
        try {
            DescribeSchema.Result schema = leader.apply(
                    new DescribeSchema(key, DescribeSchema.Detail.CONFIRMED_VERSIONS),
                    context,
                    registry -> registry.read(state -> Queries.schema(state, key)));
            remember(key, schema);
            return Optional.of(schema);
        } catch (RequestException e) {
            if (e.code() != ErrorCode.UNKNOWN_SCHEMA) {
                throw e;
            }
            cache.remove(key);
            return Optional.empty();
        }
    }

    /** On a broker with a replica, a cached entry would outlive the ID's deletion. */
    private void remember(SchemaKey key, DescribeSchema.Result schema) {
        if (RegistryPartition.in(hosted).isEmpty()) {
            long weight = SchemaParser.characters(schema.schema(), schema.dependencies())
                    + schema.versions().stream()
                            .mapToLong(each -> StoredSchema.bytesOf(each.subject()))
                            .sum();
            cache.put(key, new Cached(schema, nanoTime.getAsLong()), weight);
        }
    }

    private Optional<DescribeSchema.Result> replicated(SchemaKey key) {
        return RegistryPartition.in(hosted).flatMap(replica -> replica.known(key));
    }

    private boolean isWithin(Duration time, long sinceNanos) {
        return nanoTime.getAsLong() - sinceNanos < time.toNanos();
    }

    private static DescribeSchema.Result trimmed(DescribeSchema.Result schema, DescribeSchema request) {
        return request.detail() == DescribeSchema.Detail.SCHEMA ? schema.withVersions(List.of()) : schema;
    }
}
