package io.gokafka.broker.limit;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.ResourceType;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Creates one broker's {@link FairShare}s. Each limit fits in the heap, but all of them together do not, so this class also totals all
 * kinds of state, and considers the heap <i>short</i> once they take up half of it.
 *
 * <p>Thread-safe, and never blocks.
 */
public final class FairShares {
    private static final StateLimit.Kind ALL = new StateLimit.Kind(
            "all",
            "partitions, groups, producers and other entries",
            "This limit covers all kinds of state combined, and applies only to teams using more than an eighth of an individual limit. The gokafka_client_state_used_ratio metric shows which kinds are largest.");

    private final Supplier<List<Acl>> acls;
    private final long maxBytes;
    private final List<LongSupplier> states = new CopyOnWriteArrayList<>();
    private final Map<ResourceType, Teams> teams = new ConcurrentHashMap<>();

    /** {@code acls} must be cheap, and must return the same object until the ACLs change. */
    public FairShares(Supplier<List<Acl>> acls, long heapBytes) {
        this.acls = acls;
        this.maxBytes = heapBytes / 2;
    }

    /** Divides limits among the names of one type. */
    public FairShare of(ResourceType type) {
        return of(type, 0);
    }

    /**
     * Like {@link #of(ResourceType)}, for a limit of which one request can take a lot. The heap then counts as short even for the request
     * that would make it so.
     */
    public FairShare of(ResourceType type, long bytesPerUnit) {
        return new FairShare(
                () -> teams(type), added -> usedRatio() + (double) added * bytesPerUnit / maxBytes >= 1, false);
    }

    /** Counts a kind of state towards the heap. {@code bytes} may be called on any thread, and must be cheap and take no lock. */
    public void countHeap(LongSupplier bytes) {
        states.add(bytes);
    }

    /** The limit on the total, for the broker's status and metrics. Rejections are counted by each kind's own limit. */
    public StateLimit limit() {
        return new StateLimit(ALL, this::usedRatio);
    }

    /** A cluster without ACLs has no limit on the total. */
    private double usedRatio() {
        if (acls.get().isEmpty()) {
            return 0;
        }
        long bytes = 0;
        for (LongSupplier state : states) {
            bytes += state.getAsLong();
        }
        return (double) bytes / maxBytes;
    }

    private Teams teams(ResourceType type) {
        List<Acl> now = acls.get();
        Teams known = teams.get(type);
        if (known == null || !known.isOf(now)) {
            known = new Teams(now, type);
            teams.put(type, known);
        }
        return known;
    }
}
