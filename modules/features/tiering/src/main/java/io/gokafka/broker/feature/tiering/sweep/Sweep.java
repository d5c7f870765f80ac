package io.gokafka.broker.feature.tiering.sweep;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindUnlistedObjects;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.contract.SharedStore;
import io.gokafka.broker.feature.tiering.store.BadObjectException;
import io.gokafka.broker.feature.tiering.store.Problems;
import io.gokafka.broker.feature.tiering.store.StoreMeter;
import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.KernelServices;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierLog;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** One pass over all tiered objects, by the metadata's leader in one term. For one thread; blocks. */
final class Sweep {
    private static final System.Logger LOG = System.getLogger(Sweep.class.getName());

    /** Longer than a plugin waits for its store. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(10);

    private static final int OBJECTS_IN_A_LIST = 1_000;

    private final ClusterCaller cluster;
    private final TierStore store;
    private final Problems problems;
    private final long term;
    private long lists;

    Sweep(ClusterCaller cluster, TierStore store, Problems problems, long term) {
        this.cluster = cluster;
        this.store = store;
        this.problems = problems;
        this.term = term;
    }

    /** About how many requests the listings have taken. */
    long lists() {
        return lists;
    }

    /** Deletes what nothing needs. Returns the number of partitions whose deletion waits for an operator. */
    int delete() throws InterruptedException {
        Collection<StoredLog> stored = list();
        if (stored.isEmpty() || store.shared().claim() == SharedStore.Owner.BEFORE_RECOVERY) {
            return stored.size();
        }
        // After the listing, so the image knows the topic of each listed object, unless the metadata has gone back.
        ClusterImage image = cluster.confirmedImage();
        int held = 0;
        for (StoredLog each : stored) {
            try {
                held += deleteIn(each, image) ? 0 : 1;
                problems.succeeded(Problems.Work.DELETION, each.log(), "");
            } catch (BadObjectException e) {
                problems.failed(Problems.Work.DELETION, each.log(), "", String.valueOf(e.getMessage()));
            } catch (RequestException e) {
                if (e.code() == ErrorCode.OBJECT_STORE_FAILED) {
                    problems.failed(
                            Problems.Work.DELETION, each.log(), "", e.failure().message());
                }
                LOG.log(
                        Level.DEBUG,
                        "the objects in {0} stay for now: {1}",
                        each.log().prefix(),
                        e.getMessage());
            }
        }
        return held;
    }

    /** Lets the next sweep delete what has waited for an operator. Returns the number of those partitions. */
    int agree() throws InterruptedException {
        Collection<StoredLog> stored = list();
        boolean wasRecovered = store.shared().claim() == SharedStore.Owner.BEFORE_RECOVERY;
        ClusterImage image = cluster.confirmedImage();
        int agreed = 0;
        for (StoredLog each : stored) {
            agreed += agreeIn(each, image) || wasRecovered ? 1 : 0;
        }
        if (wasRecovered) {
            store.shared().takeOver();
        }
        return agreed;
    }

    private Collection<StoredLog> list() throws InterruptedException {
        Map<TierLog, StoredLog> logs = new LinkedHashMap<>();
        store.list(
                TierLog.ROOT,
                key -> TierLog.ofKey(key)
                        .ifPresent(
                                log -> logs.computeIfAbsent(log, StoredLog::new).add(key)));
        lists += logs.values().stream().mapToLong(StoredLog::objects).sum() / OBJECTS_IN_A_LIST;
        return logs.values();
    }

    private static Optional<ClusterImage.Topic> topicOf(TierLog log, ClusterImage image) {
        return image.topic(log.topic()).filter(topic -> log.partition() < topic.partitionCount());
    }

    private static boolean isDeleted(StoredLog stored, ClusterImage image) {
        return image.deletedTopics().contains(stored.log().topic())
                || stored.marks().contains(StoredLog.RELEASED);
    }

    /** False when the deletion waits for an operator. */
    private boolean deleteIn(StoredLog stored, ClusterImage image) throws InterruptedException {
        Optional<ClusterImage.Topic> topic = topicOf(stored.log(), image);
        if (topic.isEmpty()) {
            if (isDeleted(stored, image)) {
                deleteAll(stored);
            }
            return isDeleted(stored, image);
        }
        if (stored.marks().contains(StoredLog.HELD)) {
            return false;
        }
        FindUnlistedObjects.Result found = askLeader(topic.get(), stored, stored.objects(), false);
        while (!found.isRecovered() && deleteUnneeded(found.keys()) == UnlistedSearch.MAX_KEYS) {
            found = askLeader(topic.get(), stored, -1, false);
        }
        if (found.isRecovered()) {
            store.mark(stored.log(), StoredLog.HELD); // retention may remove the signs of the recovery
        }
        return !found.isRecovered();
    }

    private boolean agreeIn(StoredLog stored, ClusterImage image) throws InterruptedException {
        Optional<ClusterImage.Topic> topic = topicOf(stored.log(), image);
        if (topic.isEmpty()) {
            if (!isDeleted(stored, image)) {
                store.mark(stored.log(), StoredLog.RELEASED);
            }
            return !isDeleted(stored, image);
        }
        return askLeader(topic.get(), stored, -1, true).isRecovered();
    }

    private FindUnlistedObjects.Result askLeader(
            ClusterImage.Topic topic, StoredLog stored, long objects, boolean agrees) throws InterruptedException {
        KernelServices kernel = cluster.kernel();
        int number = stored.log().partition();
        BrokerId leader = kernel.directory()
                .leader(topic.name(), number)
                .filter(kernel.directory()::isReachable)
                .orElseThrow(
                        () -> new RequestException(
                                ErrorCode.NO_LEADER,
                                "a tiered partition has no leader; try again when 'gokafka status' shows none without a leader"));
        FindUnlistedObjects request = new FindUnlistedObjects(topic.id(), number, objects, agrees);
        FindUnlistedObjects.Result found = cluster.askWhileReachable(leader, request, ANSWER_TIMEOUT);
        lists += found.keys().isEmpty() ? 0 : 1 + stored.objects() / OBJECTS_IN_A_LIST;
        return found;
    }

    /** The marks go last. */
    private void deleteAll(StoredLog stored) throws InterruptedException {
        NavigableSet<String> keys = new TreeSet<>();
        do {
            keys.clear();
            lists += 1 + stored.objects() / OBJECTS_IN_A_LIST;
            store.list(stored.log().prefix(), key -> {
                if (ObjectName.ofKey(key).isPresent() && keys.add(key) && keys.size() > UnlistedSearch.MAX_KEYS) {
                    keys.removeLast();
                }
            });
            if (deleteUnneeded(List.copyOf(keys)) < keys.size()) {
                return;
            }
        } while (keys.size() == UnlistedSearch.MAX_KEYS);
        for (String mark : stored.marks()) {
            store.delete(stored.log().prefix() + mark);
        }
    }

    private int deleteUnneeded(List<String> keys) throws InterruptedException {
        int deleted = keys.isEmpty() ? 0 : store.shared().deleteUnneeded(keys, term);
        store.meter().add(StoreMeter.Kind.DELETE, deleted);
        return deleted;
    }
}
