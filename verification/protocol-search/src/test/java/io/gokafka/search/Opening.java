package io.gokafka.search;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A fixed event at the start of a scenario. The group then runs until the queue is empty.
 *
 * @param faults the first fault that fits a packet is the packet's fate
 */
record Opening(int replica, Input input, List<Fault> faults) {
    record Fault(Event event, Predicate<Packet> fits) {}

    /** The replica's round of votes times out, unless this opening has left a packet on its way. */
    Optional<Step> nextStep(GroupState before, GroupState now) {
        Network network = now.network();
        if (!network.queue().isEmpty()) {
            Packet packet = network.queue().getFirst();
            return Optional.of(new Step.Next(packet, fateOf(packet)));
        }
        return now.replicas().get(replica).awaitsVotes
                        && network.delayed().equals(before.network().delayed())
                ? Optional.of(new Step.Local(replica, Input.Plain.VOTE_TIMEOUT, null))
                : Optional.empty();
    }

    private @Nullable Event fateOf(Packet packet) {
        return faults.stream()
                .filter(fault -> fault.fits().test(packet))
                .map(Fault::event)
                .findFirst()
                .orElse(null);
    }
}
