package io.gokafka.broker.feature.group;

import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.RequestContext;
import io.gokafka.broker.feature.group.RestoredPositions.Position;
import io.gokafka.broker.feature.group.state.RestoreMark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The restored offsets that clients have fetched lately, and at which this broker therefore expects a consumer to start reading.
 *
 * <p>Threading: thread-safe. Without any watches, a fetch costs one volatile read.
 */
final class ReadWatches {
    /** Long enough for an application that finds its position first and then takes a while to initialize. */
    static final Duration LIFETIME = Duration.ofHours(1);

    static final int MAX_WATCHES = 50_000;

    /** The default client IDs of Java's consumer and of Flink's, whose start offsets may come from an admin client. Group 1 is the group's name. */
    private static final Pattern NAMED_AFTER_GROUP = Pattern.compile("(?:consumer-)?(.+)-\\d+");

    /** Client IDs that unrelated applications share, so that their addresses have to match too. */
    private static final Pattern LIBRARY_DEFAULT =
            Pattern.compile("|gokafka-cli|rdkafka|sarama|kgo|kafkajs|(?:kafka-python|aiokafka)-.*");

    /** One restored offset of a group, and who has fetched it. */
    record Watch(String group, Position position, RestoreMark.Reader fetcher) {}

    /** A fulfilled watch, and the client that may now commit. */
    record Match(Watch watch, RestoreMark.Reader reader) {}

    private record Start(String topic, int partition, long offset) {
        static Start of(Watch watch) {
            Position position = watch.position();
            return new Start(position.partition().topic(), position.partition().partition(), position.offset());
        }
    }

    private final LongSupplier nanos;
    private final SequencedMap<Watch, Long> addedAt = new LinkedHashMap<>();
    private final Map<Start, Set<Watch>> byStart = new HashMap<>();
    private volatile boolean isEmpty = true;

    ReadWatches(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Adds or renews watches. Beyond the limit, they replace the oldest. */
    synchronized void add(RestoredPositions fetched) {
        for (Position position : fetched.positions()) {
            Watch watch = new Watch(fetched.group(), position, fetched.client());
            addedAt.putLast(watch, nanos.getAsLong());
            byStart.computeIfAbsent(Start.of(watch), _ -> new HashSet<>()).add(watch);
            isEmpty = false;
            trim();
        }
    }

    /** The watches that this fetch fulfills, by reading at exactly their offset as a consumer of their group. */
    List<Match> matching(Fetch fetch, RequestContext client) {
        List<Watch> candidates = isEmpty ? List.of() : at(fetch);
        if (candidates.isEmpty()) {
            return List.of();
        }
        RestoreMark.Reader reader = RestoreMark.Reader.of(client);
        boolean hasOwnId = !LIBRARY_DEFAULT.matcher(client.clientId()).matches();
        Matcher name = NAMED_AFTER_GROUP.matcher(client.clientId());
        String group = name.matches() ? name.group(1) : null;
        List<Match> matches = new ArrayList<>();
        for (Watch watch : candidates) {
            // Behind a proxy or NAT, each broker sees another address, and the coordinator's is the one that counts.
            if (watch.fetcher().equals(reader) || (hasOwnId && watch.fetcher().clientId() == reader.clientId())) {
                matches.add(new Match(watch, watch.fetcher()));
            } else if (watch.group().equals(group)) {
                matches.add(new Match(watch, reader));
            }
        }
        return matches;
    }

    private synchronized List<Watch> at(Fetch fetch) {
        trim();
        List<Watch> found = new ArrayList<>();
        for (Fetch.Partition wanted : fetch.partitions()) {
            found.addAll(
                    byStart.getOrDefault(new Start(wanted.topic(), wanted.partition(), wanted.offset()), Set.of()));
        }
        return found;
    }

    synchronized void remove(Watch watch) {
        addedAt.remove(watch);
        byStart.computeIfPresent(Start.of(watch), (_, watches) -> {
            watches.remove(watch);
            return watches.isEmpty() ? null : watches;
        });
        isEmpty = addedAt.isEmpty();
    }

    private void trim() {
        long now = nanos.getAsLong();
        while (addedAt.size() > MAX_WATCHES
                || (!addedAt.isEmpty() && now - addedAt.firstEntry().getValue() > LIFETIME.toNanos())) {
            remove(addedAt.firstEntry().getKey());
        }
    }
}
