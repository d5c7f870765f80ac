package io.gokafka.kit.queue;

import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.Settlement;
import io.gokafka.kit.queue.Delivery.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The requests that a sessionless worker sent with the receipt of one {@link Delivery}, one after the other. Not thread-safe. */
public final class Receipt {
    /**
     * One use of the receipt.
     *
     * @param settlement empty for an extension
     * @param wasHeld whether the response arrived while the lock certainly lasted, and no settlement had been sent before
     */
    record Use(Optional<Settlement.Outcome> settlement, long sentAt, Outcome outcome, boolean wasHeld) {
        boolean is(Settlement.Outcome expected) {
            return settlement.equals(Optional.of(expected));
        }

        /** Whether it makes the job available again. */
        boolean givesBack() {
            return is(Settlement.Outcome.RELEASE) || is(Settlement.Outcome.RETURN);
        }

        @Override
        public String toString() {
            return "%s at %.4f s: %s".formatted(settlement.map(Enum::name).orElse("EXTEND"), sentAt / 1e9, outcome);
        }
    }

    private final Delivery delivery;
    private final List<Use> uses = new ArrayList<>();
    private Optional<Settlement.Outcome> first = Optional.empty();

    Receipt(Delivery delivery) {
        this.delivery = delivery;
    }

    /** Records a request that extends the lock. Times are in nanoseconds. */
    public void extended(Duration lock, long sentAt, long answeredAt, Outcome outcome) {
        uses.add(new Use(Optional.empty(), sentAt, outcome, isHeld(answeredAt)));
        if (outcome == Outcome.CONFIRMED && first.isEmpty()) {
            delivery.lockedUntil(Math.max(delivery.heldUntil(), sentAt + lock.toNanos()));
        }
    }

    /**
     * Records a settlement. Times are in nanoseconds.
     *
     * @throws IllegalStateException if it differs from an unconfirmed earlier one, because nobody could tell which of them stands
     */
    public void settled(Settlement.Outcome as, long sentAt, long answeredAt, Outcome reported) {
        // A broker retries across a leader change, so the rejection may be for a redelivery that this request has
        // caused.
        boolean givesBack = as == Settlement.Outcome.RELEASE || as == Settlement.Outcome.RETURN;
        Outcome outcome = givesBack && reported == Outcome.NO_EFFECT ? Outcome.UNKNOWN : reported;
        uses.add(new Use(Optional.of(as), sentAt, outcome, isHeld(answeredAt)));
        if (delivery.isConfirmed()) {
            return;
        }
        if (first.isEmpty()) {
            first = Optional.of(as);
            delivery.acknowledge(typeOf(as), sentAt);
            delivery.answered(outcome, answeredAt);
        } else if (first.get() != as) {
            throw new IllegalStateException(as + " contradicts " + delivery);
        } else if (outcome
                != Outcome.NO_EFFECT) { // a rejected repetition does not undo a request with an unknown outcome
            delivery.answered(outcome, answeredAt);
        }
    }

    private boolean isHeld(long nanos) {
        return first.isEmpty() && nanos < delivery.heldUntil();
    }

    private static AcknowledgeType typeOf(Settlement.Outcome outcome) {
        return switch (outcome) {
            case ACCEPT -> AcknowledgeType.ACCEPT;
            case REJECT -> AcknowledgeType.REJECT;
            case RELEASE, RETURN -> AcknowledgeType.RELEASE;
        };
    }

    boolean isReturn() {
        return first.equals(Optional.of(Settlement.Outcome.RETURN));
    }

    List<Use> uses() {
        return uses;
    }

    @Override
    public String toString() {
        return uses.toString();
    }
}
