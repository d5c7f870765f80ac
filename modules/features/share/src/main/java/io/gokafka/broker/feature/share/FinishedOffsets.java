package io.gokafka.broker.feature.share;

import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareState;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.broker.partition.LocalPartition;
import io.gokafka.broker.partition.Recoveries;
import io.gokafka.common.request.ListShareStates;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How far one queue has finished its jobs, according to the confirmed state of its coordinators. Immutable.
 *
 * @param needsOthers whether the queue will receive all records of the partitions in which it has no state yet
 */
record FinishedOffsets(Map<ShareState.Key, ShareState> states, boolean needsOthers) {
    private static final System.Logger LOG = System.getLogger(FinishedOffsets.class.getName());

    /**
     * Asks the coordinators about some partitions of each group, and omits the groups without a response. Blocks. The coordinators are
     * asked in parallel, so that one that is down neither stops retention for the others' queues nor lets their responses grow stale.
     */
    static Map<String, FinishedOffsets> read(ShareServices services, Map<String, Set<ShareState.Key>> wanted)
            throws InterruptedException {
        boolean hasCoordinators = services.image().topic(ShareCoordinator.TOPIC).isPresent();
        Map<Integer, Map<String, Set<ShareState.Key>>> byCoordinator = new TreeMap<>();
        wanted.forEach((group, keys) -> byCoordinator
                .computeIfAbsent(hasCoordinators ? services.calls().statePartition(group) : 0, _ -> new TreeMap<>())
                .put(group, keys));
        Map<String, FinishedOffsets> found = new ConcurrentHashMap<>();
        List<Thread> readers = byCoordinator.values().stream()
                .map(groups ->
                        Thread.ofVirtual().name("queue-retention-read").start(() -> read(services, groups, found)))
                .toList();
        try {
            for (Thread reader : readers) {
                reader.join();
            }
        } finally {
            readers.forEach(Thread::interrupt);
        }
        return found;
    }

    private static void read(
            ShareServices services, Map<String, Set<ShareState.Key>> wanted, Map<String, FinishedOffsets> into) {
        for (Map.Entry<String, Set<ShareState.Key>> each : wanted.entrySet()) {
            try {
                into.put(each.getKey(), read(services, each.getKey(), each.getValue()));
            } catch (RequestException e) {
                LOG.log(Level.DEBUG, "Postponing retention for a queue whose state is unknown: {0}", e.getMessage());
                if (e.code() == ErrorCode.UNAVAILABLE) {
                    return; // each further group would wait just as long
                }
            } catch (InterruptedException _) {
                return;
            }
        }
    }

    private static FinishedOffsets read(ShareServices services, String group, Set<ShareState.Key> wanted)
            throws InterruptedException {
        Map<ShareState.Key, ShareState> states = new HashMap<>();
        for (ShareState state :
                services.calls().askState(group, new ListShareStates(group)).states()) {
            if (wanted.contains(state.key())) {
                states.put(state.key(), state);
            }
        }
        // A recreated topic has no state at first, while a deleted group leaves only its settings.
        boolean needsOthers = states.size() < wanted.size()
                && services.settings().configOf(services.image(), group).autoOffsetReset()
                        instanceof ShareGroupConfig.OffsetReset.Earliest
                && services.calls().groupExists(group);
        return new FinishedOffsets(states, needsOthers);
    }

    /**
     * The offset of the first job that is neither finished nor in the dead-letter topic; {@link Long#MAX_VALUE} if the queue does not use
     * the partition.
     */
    long below(ShareState.Key key, LocalPartition log) {
        ShareState state = states.get(key);
        if (state == null) {
            return needsOthers ? 0 : Long.MAX_VALUE;
        }
        // New jobs reuse the offsets that a recovery lost, but the state is rewound only when a worker comes.
        boolean precedesRecovery = state.term() != 0
                && ReplicaGroup.wasLedAloneBetween(
                        QueueImport.partitionTermOf(state), log.replica().role().term());
        return precedesRecovery
                ? Math.min(
                        state.startOffset(),
                        RecoveredShares.rewound(state, Recoveries.of(log)).startOffset())
                : state.startOffset();
    }
}
