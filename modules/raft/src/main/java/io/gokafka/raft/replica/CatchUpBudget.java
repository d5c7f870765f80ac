package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.memory.MemoryBudget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Bounds the catch-up bytes in flight to each peer, across all groups. A returning broker is behind in every group, and a leader's disk may
 * be faster than the network, so the entries would otherwise pile up in memory.
 *
 * <p>This class also counts the memory that this broker's leaders use for uncommitted entries and for lagging followers.
 *
 * <p><b>Threading.</b> Thread-safe. Callers do not block: a request that does not fit is granted later, in FIFO order.
 */
public final class CatchUpBudget {
    /** Enough to keep a fast network busy. Small enough to cross a slow network before a retry, and for a small heap with several peers. */
    public static final int BYTES = 16 << 20;

    /**
     * The limit on concurrent reads per peer. A read returns at least one complete batch or snapshot, which may far exceed its reservation.
     */
    private static final int MAX_READS = 2;

    private static final class Peer {
        private final Deque<Share> waiting = new ArrayDeque<>();

        /** The bytes that {@link CatchUpBudget#holdFor} has counted for this peer. */
        private final AtomicLong held = new AtomicLong();

        /** The bytes of all granted reservations. May exceed the budget after a resize, or for a single oversized message. */
        private long taken;

        /** The granted reservations whose read has not finished; at most {@link CatchUpBudget#MAX_READS}. */
        private int reads;
    }

    /** The reservation for one message. */
    public final class Share {
        private final Peer peer;
        private final Consumer<Share> onGranted;
        private int bytes;
        private boolean granted;
        private boolean isReading;

        private Share(Peer peer, int bytes, Consumer<Share> onGranted) {
            this.peer = peer;
            this.bytes = bytes;
            this.onGranted = onGranted;
        }

        /** Ends the read, and corrects the reservation to the message's actual size. */
        public void resize(int actual) {
            synchronized (peer) {
                if (granted) {
                    peer.taken += actual - bytes;
                    bytes = actual;
                }
                endRead();
            }
            serve(peer);
        }

        /** Releases the reservation: the message has arrived, or will not be sent. May be called before the grant, and more than once. */
        public void giveBack() {
            synchronized (peer) {
                peer.waiting.remove(this);
                peer.taken -= granted ? bytes : 0;
                granted = false;
                endRead();
            }
            serve(peer);
        }

        private void endRead() {
            peer.reads -= isReading ? 1 : 0;
            isReading = false;
        }
    }

    private final int size;

    private final MemoryBudget inFlight;
    private final MemoryBudget cached;
    private final Map<BrokerId, Peer> peers = new ConcurrentHashMap<>();

    /** Creates a budget of {@code size} bytes for each peer. */
    public CatchUpBudget(int size) {
        this(size, shareOf(Runtime.getRuntime().maxMemory()));
    }

    /** A quarter of the heap, or less for a heap below 256 MiB, because a broker needs its first 64 MiB for other things. */
    public static long shareOf(long heapBytes) {
        return Math.min(heapBytes / 4, Math.max(4 << 20, (heapBytes - (64 << 20)) / 3));
    }

    /** @param maxCached the limit in bytes for the entries that all groups keep for followers; uncommitted entries have a limit of the same size */
    public CatchUpBudget(int size, long maxCached) {
        this.size = size;
        this.inFlight = MemoryAccount.HEAP.separate("uncommitted", maxCached);
        this.cached = MemoryAccount.HEAP.pooled("follower-cache", maxCached);
    }

    /** Counts the growth of a {@link TailCache}; negative when the cache shrinks. */
    public void cached(long bytes) {
        cached.add(bytes);
    }

    /** Counts new entries that stay in memory until a follower acknowledges them; negative when they are released. */
    public void holdFor(BrokerId follower, long bytes) {
        peer(follower).held.addAndGet(bytes);
        cached.add(bytes);
    }

    /** Whether memory is short and this follower pins more than its share, in which case it must be served from disk. */
    public boolean holdsTooMuchFor(BrokerId follower) {
        return peer(follower).held.get() > size && cachesTooMuch();
    }

    private Peer peer(BrokerId broker) {
        return peers.computeIfAbsent(broker, _ -> new Peer());
    }

    /** Counts the growth of the uncommitted bytes; negative when they shrink. */
    void inFlight(long bytes) {
        inFlight.add(bytes);
    }

    /** Whether all groups together have too many uncommitted bytes. Each {@link ByteBudget} then lowers its limit. */
    public boolean hasTooMuchInFlight() {
        return inFlight.available() < 0;
    }

    /** Whether the caches of all groups together are over their limit, in which case lagging replicas must be served from disk. */
    public boolean cachesTooMuch() {
        return cached.available() < 0;
    }

    /**
     * Requests a reservation for one message. Resize it as soon as the message is read, because further reads wait for that.
     *
     * @param onGranted runs on the thread that grants the reservation, and must be short
     */
    public Share ask(BrokerId to, int bytes, Consumer<Share> onGranted) {
        Peer peer = peer(to);
        Share share = new Share(peer, bytes, onGranted);
        synchronized (peer) {
            peer.waiting.addLast(share);
        }
        serve(peer);
        return share;
    }

    private void serve(Peer peer) {
        List<Share> served = new ArrayList<>();
        synchronized (peer) {
            while (!peer.waiting.isEmpty() && hasRoom(peer, peer.waiting.getFirst().bytes)) {
                Share next = peer.waiting.removeFirst();
                next.granted = true;
                next.isReading = true;
                peer.reads++;
                peer.taken += next.bytes;
                served.add(next);
            }
        }
        served.forEach(share -> share.onGranted.accept(share));
    }

    /** A message that is larger than the whole budget is sent alone. */
    private boolean hasRoom(Peer peer, int bytes) {
        return peer.reads < MAX_READS && (peer.taken == 0 || peer.taken + bytes <= size);
    }
}
