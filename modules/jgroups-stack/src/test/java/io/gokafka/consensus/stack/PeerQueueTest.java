package io.gokafka.consensus.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.common.thread.DeferredWakeUps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.junit.jupiter.api.Test;

/** Which thread writes a peer's packets, and that the messages keep their order. */
class PeerQueueTest implements PeerQueue.Wire {

    private static final int PACKET_BYTES = 10_000;

    private final Queue<Runnable> senders = new ArrayDeque<>();

    /** The lengths of each packet's messages. */
    private final List<List<Integer>> packets = new ArrayList<>();

    private final Queue<Runnable> duringWrites = new ArrayDeque<>();
    private long now;
    private boolean isReady = true;
    private final PeerQueue queue = new PeerQueue(this, PACKET_BYTES, senders::add, () -> now);

    @Override
    public boolean isReady() {
        return isReady;
    }

    @Override
    public void send(List<Message> packet) {
        if (!duringWrites.isEmpty()) {
            duringWrites.remove().run();
        }
        packets.add(packet.stream().map(Message::getLength).toList());
    }

    @Override
    public void pauseAfter(long payloadBytes) {}

    private void add(int length) {
        queue.add(new BytesMessage(null, new byte[length]));
    }

    private void round(int... lengths) {
        DeferredWakeUps.PACKETS.begin();
        try {
            Arrays.stream(lengths).forEach(this::add);
        } finally {
            DeferredWakeUps.PACKETS.end();
        }
    }

    private void runTheSender() {
        assertEquals(1, senders.size());
        senders.remove().run();
    }

    @Test
    void aRoundWritesItsSmallPacketItself() {
        round(1, 2);
        assertEquals(List.of(List.of(1, 2)), packets);
        assertTrue(senders.isEmpty());
    }

    @Test
    void otherCallersNeverWrite() {
        add(1);
        add(2);
        assertEquals(List.of(), packets);
        runTheSender();
        assertEquals(List.of(List.of(1, 2)), packets);
    }

    @Test
    void aRoundLeavesManyBytesToASender() {
        round(4_000, 4_001, 4_002, PeerQueue.MAX_DIRECT_BYTES);
        assertEquals(List.of(), packets);
        runTheSender();
        assertEquals(List.of(List.of(4_000, 4_001), List.of(4_002), List.of(PeerQueue.MAX_DIRECT_BYTES)), packets);
    }

    @Test
    void aRoundLeavesConnectingToASender() {
        isReady = false;
        round(1);
        assertEquals(List.of(), packets);
        runTheSender();
        assertEquals(List.of(List.of(1)), packets);
    }

    @Test
    void laterRoundsNeitherWaitForAFullSocketNorOvertake() {
        duringWrites.add(() -> {
            round(2);
            round(3);
        });
        round(1);
        runTheSender();
        assertEquals(List.of(List.of(1), List.of(2, 3)), packets);
    }

    @Test
    void afterASlowWriteRoundsLeaveTheSocketAloneForAWhile() {
        duringWrites.add(() -> now += PeerQueue.SLOW_WRITE_NANOS);
        round(1);
        round(2);
        assertEquals(1, packets.size());
        runTheSender();
        now += PeerQueue.SLOW_WRITE_NANOS * PeerQueue.BACKOFF_FACTOR;
        round(3);
        assertEquals(3, packets.size());
    }

    @Test
    void aFullQueueDropsFurtherMessages() {
        for (int i = 0; i <= PeerQueue.MAX_MESSAGES; i++) {
            add(0);
        }
        runTheSender();
        assertEquals(
                PeerQueue.MAX_MESSAGES, packets.stream().mapToInt(List::size).sum());
    }
}
