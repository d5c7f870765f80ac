package io.gokafka.consensus.stack;

import io.gokafka.raft.replica.ElectionRate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.NullAddress;
import org.jgroups.protocols.BaseBundler;
import org.jgroups.util.ByteArrayDataOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Gives each destination a {@link PeerQueue}, so that a slow peer delays no other. An address that discovery probes also counts as a
 * destination.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
final class PeerBundler extends BaseBundler {

    static final long PAUSE_NANOS = 4_000_000;

    /** A packet with at least this much payload probably carries records, and more may be waiting, so no pause follows it. */
    static final int LARGE_BYTES = 16 << 10;

    private static final int PLATFORM_SENDERS = 16;
    private static final Address ALL_MEMBERS = new NullAddress();

    private final ElectionRate elections = new ElectionRate(System.nanoTime());
    private final Map<Address, PeerQueue> queues = new ConcurrentHashMap<>();
    private final Executor senders = PooledThreads.of("peer-sender", PLATFORM_SENDERS);
    private final Predicate<Address> isConnected;

    /** @param isConnected whether a process has a connection that is ready for a write */
    PeerBundler(Predicate<Address> isConnected) {
        this.isConnected = isConnected;
    }

    ElectionRate electionRate() {
        return elections;
    }

    @Override
    public void send(Message message) {
        Address to = Objects.requireNonNullElse(message.getDest(), ALL_MEMBERS);
        queues.computeIfAbsent(
                        to, _ -> new PeerQueue(new Destination(message.getDest()), max_size, senders, System::nanoTime))
                .add(message);
    }

    @Override
    public void stop() {
        queues.values().forEach(PeerQueue::clear);
        queues.clear();
    }

    /**
     * How long a sender pauses after a packet with this much payload, in nanoseconds; usually 0. While many groups are electing, each small
     * message would otherwise be sent alone and wake several threads on both brokers. A short pause lets them share packets.
     */
    long pauseAfter(long bytes, long now) {
        return bytes < LARGE_BYTES && elections.isHigh(now) ? PAUSE_NANOS : 0;
    }

    /** The destinations that have a queue and a buffer. */
    Set<Address> destinations() {
        return Set.copyOf(queues.keySet());
    }

    /** Drops the queues of destinations that are no longer needed. */
    void retain(Predicate<Address> isNeeded) {
        queues.forEach((to, queue) -> {
            if (!(to instanceof NullAddress) && !isNeeded.test(to)) {
                queues.remove(to);
                queue.clear();
            }
        });
    }

    /** Writes JGroups' packets for one address, or for all members. For one thread at a time. */
    private final class Destination implements PeerQueue.Wire {

        private final @Nullable Address to;
        private final ByteArrayDataOutputStream buffer = new ByteArrayDataOutputStream(LARGE_BYTES, true);

        Destination(@Nullable Address to) {
            this.to = to;
        }

        @Override
        public boolean isReady() {
            return to != null && !elections.isHigh(System.nanoTime()) && isConnected.test(to);
        }

        @Override
        public void send(List<Message> packet) {
            try {
                buffer.position(0);
                if (packet.size() == 1) {
                    sendSingle(to, packet.getFirst(), buffer);
                } else {
                    sendMultiple(to, packet.getFirst().getSrc(), packet, buffer);
                }
            } catch (Exception e) {
                log.trace(FMT, transport.getAddress(), to, e.getMessage());
            }
        }

        @Override
        public void pauseAfter(long payloadBytes) {
            LockSupport.parkNanos(
                    PeerBundler.this.pauseAfter(payloadBytes, System.nanoTime())); // an early end does no harm
        }
    }
}
