package io.gokafka.broker.feature.tiering.sweep;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ResumeTierDeletion;
import io.gokafka.broker.feature.tiering.store.Problems;
import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierLog;
import io.gokafka.broker.topic.Tiering;
import io.gokafka.common.request.FindUnlistedObjects;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** One pass over all tiered objects, by the metadata leader within one term. Not thread-safe; blocks. */
final class Sweep {
    private static final System.Logger LOG = System.getLogger(Sweep.class.getName());

    /** Longer than a store plugin's own timeouts. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(10);

    private static final int OBJECTS_IN_A_LIST = 1_000;

    private final ClusterCaller cluster;
    private final TierStore store;
    private final Problems problems;
    private final Losses losses;
    private final Deletions deletions;

    /** The log start offsets of partitions with more unlisted objects than fit in a response. */
    private final Map<StoredLog, Long> longDeletions = new LinkedHashMap<>();

    private long lists;

    Sweep(ClusterCaller cluster, TierStore store, Problems problems, Losses losses, long term) {
        this.cluster = cluster;
        this.store = store;
        this.problems = problems;
        this.losses = losses;
        this.deletions = new Deletions(store, term, Deletions.BATCH);
    }

    /** The approximate number of requests that the listings took. */
    long lists() {
        return lists + deletions.listedObjects() / OBJECTS_IN_A_LIST;
    }

    /**
     * Looks for missing objects and deletes unreferenced ones. Returns the number of partitions whose deletions are waiting for an
     * operator.
     */
    int delete() throws InterruptedException {
        Collection<StoredLog> stored = list();
        if (stored.isEmpty()) {
            store.shared().setPartlyLost(losses.stopsWork());
            return 0;
        }
        boolean isStoreHeld = store.shared().isHeld();
        // Read after the listing, so the image knows the topic of every listed object unless the metadata was rolled
        // back.
        ClusterImage image = cluster.confirmedImage();
        int held = 0;
        for (StoredLog each : stored) {
            boolean isHeld = examine(each, image, isStoreHeld);
            held += isHeld || (isStoreHeld && !each.isEmpty()) ? 1 : 0;
        }
        store.shared().setPartlyLost(losses.stopsWork());
        if (!isStoreHeld && !losses.stopsWork()) {
            finishDeletions(stored, image);
        }
        return held;
    }

    /** Rechecks only the partitions whose missing objects are blocking work, so that a repair is noticed soon. */
    void recheck() throws InterruptedException {
        ClusterImage image = cluster.confirmedImage();
        for (TierLog log : losses.stopping()) {
            var _ = tryLeader(new StoredLog(log), image, -1);
            lists++;
        }
        store.shared().setPartlyLost(losses.stopsWork());
    }

    /** Lets the next sweep delete what was waiting for an operator. */
    ResumeTierDeletion.Result agree() throws InterruptedException {
        boolean wasHeld = store.shared().isHeld();
        Collection<StoredLog> stored = list();
        boolean wasStopped = losses.stopsWork();
        ClusterImage image = cluster.confirmedImage();
        int agreed = 0;
        for (StoredLog each : stored) {
            agreed += agreeIn(each, image) || (wasHeld && !each.isEmpty()) ? 1 : 0;
        }
        store.shared().setPartlyLost(losses.stopsWork());
        return new ResumeTierDeletion.Result(agreed, store.shared().takeOver() || wasStopped);
    }

    /** Includes tiered partitions without objects, because the store may have lost all of them. */
    private Collection<StoredLog> list() throws InterruptedException {
        Map<TierLog, StoredLog> logs = StoredLog.listAll(store);
        lists += logs.values().stream().mapToLong(StoredLog::objects).sum() / OBJECTS_IN_A_LIST;
        ClusterImage image = cluster.image();
        image.topics().values().stream()
                .filter(topic -> Tiering.isOnIn(topic.configs()))
                .sorted(Comparator.comparing(ClusterImage.Topic::name))
                .flatMap(topic ->
                        IntStream.range(0, topic.partitionCount()).mapToObj(number -> new TierLog(topic.id(), number)))
                .forEach(log -> logs.computeIfAbsent(log, StoredLog::new));
        losses.begin(logs.keySet(), store.shared().isPartlyLost());
        return logs.values();
    }

    private static Optional<ClusterImage.Topic> topicOf(TierLog log, ClusterImage image) {
        return image.topic(log.topic()).filter(topic -> log.partition() < topic.partitionCount());
    }

    private static boolean isDeleted(StoredLog stored, ClusterImage image) {
        return image.deletedTopics().contains(stored.log().topic())
                || stored.marks().contains(StoredLog.RELEASED);
    }

    /** Returns true if the partition's deletions are waiting for an operator. */
    private boolean examine(StoredLog stored, ClusterImage image, boolean isStoreHeld) throws InterruptedException {
        boolean isMarked = stored.marks().contains(StoredLog.HELD);
        Optional<FindUnlistedObjects.Result> answer = tryLeader(stored, image, isMarked ? -1 : stored.objects());
        if (answer.isEmpty()) {
            return topicOf(stored.log(), image).isPresent() ? isMarked : !isDeleted(stored, image);
        }
        FindUnlistedObjects.Result found = answer.get();
        if (isStoreHeld) {
            return found.isRecovered();
        }
        if (found.isRecovered() && !new OperatorMarkers(store, stored.log()).isHeld()) {
            store.mark(stored.log(), StoredLog.HELD); // retention may remove the signs of the recovery
        }
        if (hasMoreBelowLogStart(found)) {
            longDeletions.put(stored, found.logStartOffset());
        } else if (!losses.stopsWork()) {
            deletions.add(found.keys(), found.logStartOffset());
        }
        return found.isRecovered();
    }

    private static boolean hasMoreBelowLogStart(FindUnlistedObjects.Result found) {
        return found.keys().size() == ListComparison.MAX_KEYS
                && ObjectName.ofKey(found.keys().getLast())
                        .filter(last -> last.end() <= found.logStartOffset())
                        .isPresent();
    }

    private void finishDeletions(Collection<StoredLog> stored, ClusterImage image) throws InterruptedException {
        deletions.flush();
        for (Map.Entry<StoredLog, Long> each : longDeletions.entrySet()) {
            deletions.deleteBelow(each.getKey(), each.getValue());
        }
        for (StoredLog each : stored) {
            if (topicOf(each.log(), image).isEmpty() && isDeleted(each, image)) {
                deletions.deleteAll(each);
                lists++;
            }
        }
    }

    private boolean agreeIn(StoredLog stored, ClusterImage image) throws InterruptedException {
        Optional<ClusterImage.Topic> topic = topicOf(stored.log(), image);
        if (topic.isEmpty()) {
            losses.note(stored.log(), "", Optional.empty());
            if (!isDeleted(stored, image)) {
                store.mark(stored.log(), StoredLog.RELEASED);
            }
            return !isDeleted(stored, image);
        }
        return askLeader(topic.get(), stored, -1, true).isRecovered();
    }

    /** Empty if the partition is not in the metadata or its leader does not respond. */
    private Optional<FindUnlistedObjects.Result> tryLeader(StoredLog stored, ClusterImage image, long objects)
            throws InterruptedException {
        Optional<ClusterImage.Topic> topic = topicOf(stored.log(), image);
        try {
            Optional<FindUnlistedObjects.Result> found = Optional.empty();
            if (topic.isPresent()) {
                found = Optional.of(askLeader(topic.get(), stored, objects, false));
            } else {
                losses.note(stored.log(), "", Optional.empty());
            }
            problems.succeeded(Problems.Work.DELETION, stored.log(), "");
            return found;
        } catch (RequestException e) {
            if (e.code() == ErrorCode.OBJECT_STORE_FAILED) {
                problems.failed(
                        Problems.Work.DELETION, stored.log(), "", e.failure().message());
            }
            LOG.log(
                    Level.DEBUG,
                    "Postponing cleanup of objects in {0}: {1}",
                    stored.log().prefix(),
                    e.getMessage());
            return Optional.empty();
        }
    }

    private FindUnlistedObjects.Result askLeader(
            ClusterImage.Topic topic, StoredLog stored, long objects, boolean agrees) throws InterruptedException {
        Kernel kernel = cluster.kernel();
        int number = stored.log().partition();
        BrokerId leader = kernel.directory()
                .leader(topic.name(), number)
                .filter(kernel.directory()::isReachable)
                .orElseThrow(
                        () -> new RequestException(
                                ErrorCode.NO_LEADER,
                                "a tiered partition has no leader; try again once 'gokafka status' shows no leaderless partitions"));
        FindUnlistedObjects request = new FindUnlistedObjects(topic.id(), number, objects, agrees, stored.digest());
        FindUnlistedObjects.Result found = cluster.askWhileReachable(leader, request, ANSWER_TIMEOUT);
        losses.note(stored.log(), topic.name(), found.missing());
        lists += found.keys().isEmpty() ? 0 : 1 + stored.objects() / OBJECTS_IN_A_LIST;
        return found;
    }
}
