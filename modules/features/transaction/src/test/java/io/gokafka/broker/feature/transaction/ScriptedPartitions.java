package io.gokafka.broker.feature.transaction;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.WriteMarkers.Marker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The partitions of a test: they take markers, or refuse them for as long as the test wants. */
final class ScriptedPartitions implements MarkerSender.Carrier {
    /** What was taken, in its order. */
    final List<Marker> taken = new CopyOnWriteArrayList<>();

    /** What was refused. */
    final List<Marker> refused = new CopyOnWriteArrayList<>();

    private final Set<TopicPartition> refusing = ConcurrentHashMap.newKeySet();

    void refuse(TopicPartition partition) {
        refusing.add(partition);
    }

    void accept(TopicPartition partition) {
        refusing.remove(partition);
    }

    @Override
    public Optional<BrokerId> leader(TopicPartition partition) {
        return Optional.of(new BrokerId("broker-" + partition.partition() % 2));
    }

    @Override
    public List<CompletableFuture<Void>> write(BrokerId broker, List<Marker> markers) {
        List<CompletableFuture<Void>> written = new ArrayList<>();
        for (Marker marker : markers) {
            if (refusing.contains(marker.partition())) {
                refused.add(marker);
                written.add(CompletableFuture.failedFuture(new RequestException(ErrorCode.NOT_LEADER, "it moved")));
            } else {
                taken.add(marker);
                written.add(CompletableFuture.completedFuture(null));
            }
        }
        return written;
    }
}
