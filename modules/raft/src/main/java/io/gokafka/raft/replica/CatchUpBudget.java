package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.api.memory.MemoryAccount;
import io.gokafka.api.memory.MemoryBudget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * How much of what was read for replicas that are behind may be on its way to one broker, over all groups. A broker that was away is
 * behind in all of them: what the leader of many reads for it as fast as its disk can must not pile up in front of a slower network.
 *
 * <p>It also adds up what all leaders of the broker keep in memory because their followers lag.
 *
 * <p><b>Threading.</b> Safe for use by several threads, none of which ever waits: who finds no room is served later, in turn.
 */
public final class CatchUpBudget {
    /** Keeps a fast network busy, is through a slow one before it is taken for lost, and fits into a small heap for several brokers. */
    public static final int BYTES = 16 << 20;

    private static final class Peer {
        private final Deque<Share> waiting = new ArrayDeque<>();
        private long taken;
    }

    /** Room for one message. */
    final class Share {
        private final Peer peer;
        private final Consumer<Share> onGranted;
        private int bytes;
        private boolean granted;

        private Share(Peer peer, int bytes, Consumer<Share> onGranted) {
            this.peer = peer;
            this.bytes = bytes;
            this.onGranted = onGranted;
        }

        /** The message is of another size than was thought. */
        void resize(int actual) {
            synchronized (peer) {
                if (granted) {
                    peer.taken += actual - bytes;
                    bytes = actual;
                }
            }
            serve(peer);
        }

        /** The message has arrived, or will not be sent: also before the room was granted, and more than once. */
        void giveBack() {
            synchronized (peer) {
                peer.waiting.remove(this);
                peer.taken -= granted ? bytes : 0;
                granted = false;
            }
            serve(peer);
        }
    }

    private final int size;

    private final MemoryBudget inFlight;
    private final MemoryBudget cached;
    private final Map<BrokerId, Peer> peers = new ConcurrentHashMap<>();

    /** Of so many bytes for each broker. */
    public CatchUpBudget(int size) {
        this(size, shareOf(Runtime.getRuntime().maxMemory()));
    }

    /** A quarter of the heap. A heap below 256 MiB gives less, because a broker needs its first 64 MiB for other things. */
    static long shareOf(long heapBytes) {
        return Math.min(heapBytes / 4, Math.max(4 << 20, (heapBytes - (64 << 20)) / 3));
    }

    /** @param mostCached bytes that the {@link TailCache}s of all groups may take together, and as many for entries that wait for their commit */
    CatchUpBudget(int size, long mostCached) {
        this.size = size;
        this.inFlight = MemoryAccount.HEAP.separate("uncommitted", mostCached);
        this.cached = MemoryAccount.HEAP.pooled("follower-cache", mostCached);
    }

    /** A {@link TailCache} has grown by so many bytes, or shrunk when they are negative. */
    void cached(long bytes) {
        cached.add(bytes);
    }

    /** So many more bytes wait for their commit, or fewer when they are negative. */
    void inFlight(long bytes) {
        inFlight.add(bytes);
    }

    /** Whether each {@link ByteBudget} has to be small, because too much of all groups waits for its commit. */
    boolean hasTooMuchInFlight() {
        return inFlight.available() < 0;
    }

    /** Whether replicas that lag have to be fed from the disk, because the caches of all groups take too much. */
    boolean cachesTooMuch() {
        return cached.available() < 0;
    }

    /**
     * Asks for room.
     *
     * @param onGranted is run once there is room, by whoever made it; it must be short
     */
    Share ask(BrokerId to, int bytes, Consumer<Share> onGranted) {
        Peer peer = peers.computeIfAbsent(to, _ -> new Peer());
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
                peer.taken += next.bytes;
                served.add(next);
            }
        }
        served.forEach(share -> share.onGranted.accept(share));
    }

    /** A message that is larger than all there is goes alone. */
    private boolean hasRoom(Peer peer, int bytes) {
        return peer.taken == 0 || peer.taken + bytes <= size;
    }
}
