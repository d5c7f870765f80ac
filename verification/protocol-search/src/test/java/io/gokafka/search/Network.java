package io.gokafka.search;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The packets on their way. As in JGroups, a packet is from one start of a broker to one start of another broker.
 *
 * @param queue arrives in the order of sending
 * @param delayed each of these packets may arrive at any step
 */
record Network(List<Packet> queue, List<Packet> delayed) {
    static final Network EMPTY = new Network(List.of(), List.of());

    Network withoutFirst() {
        return new Network(Lists.without(queue, 0), delayed);
    }

    Network withoutDelayed(Packet packet) {
        return new Network(queue, Lists.without(delayed, delayed.indexOf(packet)));
    }

    Network delaying(Packet packet) {
        return delayed.contains(packet) ? this : new Network(queue, Lists.plus(delayed, packet));
    }

    Network sending(List<Packet> packets) {
        if (packets.isEmpty()) {
            return this;
        }
        List<Packet> longer = new ArrayList<>(queue.size() + packets.size());
        longer.addAll(queue);
        for (Packet packet : packets) {
            if (packet.isRestart() || !(missesRestart(queue, packet) || missesRestart(delayed, packet))) {
                longer.add(packet);
            }
        }
        return new Network(longer, delayed);
    }

    /** Whether one end of a packet's link still has the other end's former address. */
    private static boolean missesRestart(List<Packet> onTheirWay, Packet packet) {
        for (Packet other : onTheirWay) {
            if (other.isRestart() && other.isBetween(packet.from(), packet.to())) {
                return true;
            }
        }
        return false;
    }

    /** Drops the packets of a former start. After a crash, packets to the replica stay, as when a running broker opens the replica again. */
    Network after(int replica, Input input) {
        if (input instanceof Input.PeerRestarted(int peer)) {
            return keeping(packet -> packet.to() != replica || packet.from() != peer);
        }
        return input == Input.Restart.LOSE_DISK ? keeping(packet -> packet.to() != replica) : this;
    }

    private Network keeping(Predicate<Packet> stays) {
        return new Network(
                queue.stream().filter(stays).toList(),
                delayed.stream().filter(stays).toList());
    }

    long hash() {
        long hash = 0;
        for (int i = 0; i < delayed.size(); i++) {
            hash += delayed.get(i).hash(); // in any order
        }
        for (int i = 0; i < queue.size(); i++) {
            hash = Fingerprint.mix(hash, queue.get(i).hash());
        }
        return hash;
    }
}
