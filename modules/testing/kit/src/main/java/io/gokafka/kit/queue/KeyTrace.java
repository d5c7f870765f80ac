package io.gokafka.kit.queue;

import io.gokafka.kit.queue.QueueChecker.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The committed jobs of one key in one partition, by offset. */
record KeyTrace(List<JobTrace> jobs) {
    private record Line(boolean topicDeleted, int partition, Optional<String> key) {}

    /** A time in which a worker has certainly held a job. */
    private record Hold(Delivery delivery, long until) {
        long from() {
            return delivery.fetch().answeredAt();
        }

        /** For a hold that begins during the other. A delivery without a certain lock may be a late answer from before. */
        boolean intrudesOn(Hold other) {
            return from() < until
                    || delivery.fetch().sentAt() > other.from()
                    || (delivery.isConfirmed()
                            && delivery.answeredAt() < other.until
                            && !delivery.fetch()
                                    .worker()
                                    .equals(other.delivery.fetch().worker()));
        }

        @Override
        public String toString() {
            return "%s, held until %.4f s".formatted(delivery, until / 1e9);
        }
    }

    static List<KeyTrace> allOf(List<JobTrace> traces) {
        Map<Line, List<JobTrace>> lines = traces.stream()
                .filter(each -> each.job().key().isPresent() && !each.job().aborted())
                .sorted(Comparator.comparingLong(each -> each.job().offset()))
                .collect(Collectors.groupingBy(
                        each -> new Line(
                                each.job().topicDeleted(),
                                each.job().partition(),
                                each.job().key()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return lines.values().stream().map(KeyTrace::new).toList();
    }

    /** Checks {@link QueueRule#KEY_ORDER} and {@link QueueRule#KEY_OVERLAP}. */
    List<Violation> violations(QueueHistory history) {
        List<Violation> violations = new ArrayList<>();
        List<Hold> holds = new ArrayList<>();
        JobTrace blocker = jobs.getFirst();
        long blockedUntil = Long.MIN_VALUE;
        for (JobTrace trace : jobs) {
            for (Delivery delivery : trace.deliveries()) {
                long dueAt = trace.job().sentAt();
                if (delivery.fetch().answeredAt() < blockedUntil) {
                    violations.add(new Violation(QueueRule.KEY_ORDER, delivery + " has overtaken " + blocker));
                } else {
                    dueAt = Math.max(dueAt, blockedUntil);
                }
                holds.add(hold(delivery, dueAt, history.settings()));
            }
            long unfinishedUntil = trace.unfinishedUntil(history);
            if (unfinishedUntil > blockedUntil) {
                blocker = trace;
                blockedUntil = unfinishedUntil;
            }
        }
        violations.addAll(overlaps(holds, history));
        return violations;
    }

    /**
     * Kafka's client does not tell when a lock began, but no lock begins before its job is due. That bound serves only
     * the first delivery, because a repeated release can end a later lock unseen. A receipt has its own lock duration.
     */
    private static Hold hold(Delivery delivery, long dueAt, QueueSettings settings) {
        return new Hold(
                delivery,
                delivery.count() == 1 && delivery.receipt().isEmpty()
                        ? delivery.heldUntil(dueAt, settings.lockDuration())
                        : delivery.heldUntil());
    }

    private static List<Violation> overlaps(List<Hold> holds, QueueHistory history) {
        List<Hold> byStart =
                holds.stream().sorted(Comparator.comparingLong(Hold::from)).toList();
        List<Violation> violations = new ArrayList<>();
        List<Hold> open = new ArrayList<>();
        for (Hold next : byStart) {
            open.removeIf(each -> each.until <= next.from());
            open.stream()
                    .filter(next::intrudesOn)
                    .filter(each -> !history.allows(Allowance.CLOCK_JUMPS)
                            || QueueChecker.areOfOneTerm(each.delivery, next.delivery))
                    .findFirst()
                    .ifPresent(each -> violations.add(new Violation(QueueRule.KEY_OVERLAP, each + " and " + next)));
            open.add(next);
        }
        return violations;
    }
}
