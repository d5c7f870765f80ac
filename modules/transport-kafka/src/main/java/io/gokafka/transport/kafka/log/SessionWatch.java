package io.gokafka.transport.kafka.log;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.transport.FetchWatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Keeps the broker's {@link FetchWatch} in sync with a fetch session.
 *
 * <p>Not thread-safe.
 */
final class SessionWatch implements AutoCloseable {
    private final FetchWatch watch;
    private final Map<FetchKey, TopicPartition> names = new HashMap<>();
    private final Map<TopicPartition, FetchKey> keys = new HashMap<>();
    /** The changes that have not yet been passed to the broker's watch. */
    private final Map<FetchKey, FetchWanted> changes = new LinkedHashMap<>();

    SessionWatch(FetchWatch watch, List<FetchWanted> all) {
        this.watch = watch;
        note(all, List.of());
    }

    void note(List<FetchWanted> changed, List<FetchKey> forgotten) {
        changed.forEach(wanted -> changes.put(wanted.key(), wanted));
        for (FetchKey key : forgotten) {
            changes.remove(key);
            TopicPartition name = names.remove(key);
            if (name != null) {
                keys.remove(name);
                watch.forget(name);
            }
        }
    }

    /**
     * Takes the pending changes for the next {@link #await}.
     *
     * @param readable returns the topic name, if the topic exists and the client may read the partition here
     * @return empty if a partition cannot be watched, in which case this watch must be closed
     */
    Optional<List<Fetch.Partition>> takeChanges(Function<FetchKey, Optional<String>> readable) {
        List<Fetch.Partition> partitions = new ArrayList<>(changes.size());
        for (FetchWanted wanted : changes.values()) {
            FetchKey key = wanted.key();
            TopicPartition name = names.get(key);
            if (name == null) {
                name = readable.apply(key)
                        .map(topic -> new TopicPartition(topic, key.partition()))
                        .orElse(null);
                // Two IDs can map to the same name if a topic was recreated.
                if (name == null || keys.putIfAbsent(name, key) != null) {
                    return Optional.empty();
                }
                names.put(key, name);
            }
            partitions.add(wanted.of(name.topic()));
        }
        changes.clear();
        return Optional.of(partitions);
    }

    /** See {@link FetchWatch#await(Fetch, CompletableFuture)}. */
    List<FetchKey> await(Fetch fetch, CompletableFuture<?> abandoned) throws InterruptedException {
        List<FetchKey> changed = new ArrayList<>();
        watch.await(fetch, abandoned).forEach(name -> changed.add(Objects.requireNonNull(keys.get(name))));
        return changed;
    }

    @Override
    public void close() {
        watch.close();
    }
}
