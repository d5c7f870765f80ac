package io.gokafka.search;

import org.jspecify.annotations.Nullable;

/** One step from a state of the group to the next state. */
sealed interface Step {
    /** The only replica that the step may change. */
    int replica();

    Input input();

    /** What the step takes from the budget; null for a step without a bound. */
    default @Nullable Event cost() {
        return null;
    }

    /** Something happens to a replica. */
    record Local(int replica, Input input, @Nullable Event cost) implements Step {}

    /** Something happens to a packet. */
    sealed interface OfPacket extends Step {
        Packet packet();

        @Override
        default int replica() {
            return packet().to();
        }

        @Override
        default Input input() {
            return packet().input();
        }
    }

    /** The first packet of the queue arrives, or meets the fault that {@code cost} names. */
    record Next(Packet packet, @Nullable Event cost) implements OfPacket {}

    /** A delayed packet arrives. */
    record Late(Packet packet) implements OfPacket {}
}
