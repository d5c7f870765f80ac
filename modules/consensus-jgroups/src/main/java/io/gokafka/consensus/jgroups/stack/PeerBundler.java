package io.gokafka.consensus.jgroups.stack;

import io.gokafka.raft.replica.ElectionRate;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.NullAddress;
import org.jgroups.protocols.PerDestinationBundler;
import org.jgroups.util.ByteArrayDataOutputStream;

/**
 * Sends what goes to each destination by a thread of its own. An address that is asked whether a peer is there is a destination, too, and
 * has a thread and a buffer of a packet's size: those that are not asked any more are given up.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
final class PeerBundler extends PerDestinationBundler {
    static final long PAUSE_NANOS = 4_000_000;

    /** A packet with that much payload carries records, and more of them may be waiting. */
    static final int LARGE_BYTES = 16 << 10;

    private final ElectionRate elections = new ElectionRate(System.nanoTime());

    ElectionRate electionRate() {
        return elections;
    }

    @Override
    protected void sendSingle(Address to, Message message, ByteArrayDataOutputStream out) throws Exception {
        super.sendSingle(to, message, out);
        rest(message.getLength());
    }

    @Override
    protected void sendMultiple(Address to, Address from, List<Message> messages, ByteArrayDataOutputStream out)
            throws Exception {
        long bytes = 0;
        for (Message message : messages) {
            bytes += message.getLength();
        }
        super.sendMultiple(to, from, messages, out);
        rest(bytes);
    }

    private void rest(long sent) {
        long nanos = pauseAfter(sent, System.nanoTime());
        if (nanos > 0) {
            LockSupport.parkNanos(nanos); // an early end does no harm
        }
    }

    /**
     * Nanoseconds that a sending thread rests after a packet with so many bytes of payload; mostly 0. While many groups elect, each of their small
     * messages would travel alone, and wake several threads on both brokers. A short rest lets them share packets.
     */
    long pauseAfter(long bytes, long now) {
        return bytes < LARGE_BYTES && elections.isHigh(now) ? PAUSE_NANOS : 0;
    }

    /** JGroups would give up each peer that has left its view, although the link to that peer may work. {@link #retain} decides instead. */
    @Override
    protected void removeLeftMembers(List<Address> left) {}

    /** Gives up the destinations that are not needed. */
    void retain(Predicate<Address> isNeeded) {
        super.removeLeftMembers(dests.keySet().stream()
                .filter(to -> !(to instanceof NullAddress) && !isNeeded.test(to))
                .toList());
    }
}
