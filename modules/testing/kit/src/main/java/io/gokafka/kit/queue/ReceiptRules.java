package io.gokafka.kit.queue;

import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.Settlement;
import io.gokafka.kit.queue.Delivery.Outcome;
import io.gokafka.kit.queue.QueueChecker.Violation;
import io.gokafka.kit.queue.Receipt.Use;
import java.util.ArrayList;
import java.util.List;

/** Checks the rules that only deliveries with a {@link Receipt} have. */
final class ReceiptRules {
    private final boolean clocksJump;
    private final List<Violation> violations = new ArrayList<>();

    private ReceiptRules(QueueHistory history) {
        clocksJump = history.allows(Allowance.CLOCK_JUMPS);
    }

    static List<Violation> violations(JobTrace trace, QueueHistory history) {
        ReceiptRules rules = new ReceiptRules(history);
        for (Delivery delivery : trace.deliveries()) {
            delivery.receipt().ifPresent(receipt -> {
                receipt.uses().forEach(use -> rules.checkUse(delivery, use));
                trace.deliveries().stream()
                        .filter(other -> !other.equals(delivery))
                        .forEach(other -> rules.checkOther(delivery, receipt, other));
            });
        }
        return rules.violations;
    }

    private void checkUse(Delivery delivery, Use use) {
        boolean isSettled = delivery.isConfirmed() && use.sentAt() >= delivery.answeredAt();
        if (use.outcome() == Outcome.NO_EFFECT) {
            boolean repeatsAccept =
                    isSettled && delivery.type() == AcknowledgeType.ACCEPT && use.is(Settlement.Outcome.ACCEPT);
            require(QueueRule.ACCEPT_IS_REPEATABLE, !repeatsAccept, delivery);
            require(QueueRule.RECEIPT_IS_HONORED, !use.wasHeld() || clocksJump, delivery);
        } else if (use.outcome() == Outcome.CONFIRMED) {
            require(QueueRule.STALE_RECEIPT, !isSettled || use.settlement().isPresent(), delivery);
        }
    }

    private void checkOther(Delivery held, Receipt receipt, Delivery other) {
        List<Delivery> both = List.of(held, other);
        long arrival = other.fetch().answeredAt();
        boolean isRedelivery = follows(other, held);
        // A session's lock may end with its leader, so an overlap with an earlier one proves nothing.
        boolean isAlsoHeld = other.receipt().isPresent() && held.fetch().answeredAt() < other.heldUntil();
        if (!clocksJump || QueueChecker.areOfOneTerm(held, other)) {
            require(QueueRule.RECEIPT_LOCK, !(isRedelivery || isAlsoHeld) || arrival >= held.heldUntil(), both);
        }
        if (isRedelivery) {
            require(QueueRule.RECEIPT_IS_COUNTED, other.count() > held.count() - (held.mayBeReturned() ? 1 : 0), both);
            // A new leader may not know of a session's delivery, and then takes a repeated release for what it is.
            boolean mayRepeat = other.receipt().isEmpty()
                    && !other.isConfirmed()
                    && held.isConfirmed()
                    && held.acknowledgedAt() < arrival;
            for (Use use : receipt.uses()) {
                boolean isStale = use.sentAt() > arrival && !(mayRepeat && use.givesBack());
                require(QueueRule.STALE_RECEIPT, !isStale || use.outcome() != Outcome.CONFIRMED, both);
            }
        }
    }

    /** Whether one delivery is certainly the later one. Responses can be late, and a new leader may forget a session's deliveries. */
    private static boolean follows(Delivery later, Delivery earlier) {
        boolean countsCompare = later.receipt().isPresent() || QueueChecker.areOfOneTerm(later, earlier);
        return later.fetch().sentAt() > earlier.fetch().answeredAt()
                || (countsCompare && later.count() > earlier.count());
    }

    private void require(QueueRule rule, boolean holds, Object evidence) {
        if (!holds) {
            violations.add(new Violation(rule, evidence.toString()));
        }
    }
}
