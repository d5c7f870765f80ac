package io.gokafka.kit.queue;

import static io.gokafka.api.request.AcknowledgeType.ACCEPT;

import io.gokafka.kit.queue.JobTrace.End;
import io.gokafka.kit.queue.QueueHistory.Counters;
import io.gokafka.kit.queue.QueueHistory.Job;
import io.gokafka.kit.queue.QueueHistory.Letter;
import io.gokafka.kit.queue.QueueHistory.Share;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges a history by each {@link QueueRule}. Pure. No rule depends on how fast the machine is. */
public final class QueueChecker {
    /** A broken rule, with the part of the history that shows the fault. */
    public record Violation(QueueRule rule, String evidence) {
        @Override
        public String toString() {
            return "the queue's rule " + rule + " is broken: " + evidence;
        }
    }

    /** The broker stores the end of a backoff in whole milliseconds. */
    private static final long ROUNDING_NANOS = 1_000_000;

    /** With fewer deliveries, the order of the first fetches decides the shares. */
    private static final int MIN_DELIVERIES_FOR_FAIRNESS = 40;

    /** Equal turns give unequal shares: a turn has up to two batches, or only one job at its last delivery. */
    private static final int MAX_SHARE_RATIO = 10;

    private final QueueHistory history;
    private final QueueSettings settings;
    private final List<JobTrace> traces;
    private final List<Violation> violations = new ArrayList<>();
    private long backoffs;

    /** Checks all rules. */
    public QueueChecker(QueueHistory history) {
        this.history = history;
        settings = history.settings();
        traces = JobTrace.allOf(history);
        checkOrigins();
        traces.forEach(this::checkJob);
        if (settings.isOrderedByKey()) {
            KeyTrace.allOf(traces).forEach(key -> violations.addAll(key.violations(history)));
        }
        history.counters().forEach(this::checkCounters);
        history.shares().forEach(this::checkShare);
    }

    /** Empty when all rules hold. */
    public List<Violation> violations() {
        return List.copyOf(violations);
    }

    /** Judges a control, which is an unordered queue. Empty when the queue breaks both rules of keys, and no other rule. */
    public List<String> faultsOfControl() {
        Set<QueueRule> expected = EnumSet.of(QueueRule.KEY_ORDER, QueueRule.KEY_OVERLAP);
        return Stream.concat(
                        expected.stream()
                                .filter(rule -> violationsOf(rule) == 0)
                                .map(rule -> "the unordered control has not broken the rule " + rule),
                        violations.stream()
                                .filter(each -> !expected.contains(each.rule))
                                .map(Violation::toString))
                .toList();
    }

    private long violationsOf(QueueRule rule) {
        return violations.stream().filter(each -> each.rule == rule).count();
    }

    /** Says how much the rules had to judge. */
    public String summary() {
        return "%d jobs, %d deliveries (%d with a receipt, %d in a known term, %d at the limit), %d backoffs, %d confirmed accepts, %d dead letters"
                        .formatted(
                                history.jobs().size(),
                                history.deliveries().size(),
                                count(each -> each.receipt().isPresent()),
                                count(each -> each.fetch().term().isPresent()),
                                count(each -> each.count() == settings.deliveryLimit()),
                                backoffs,
                                count(each -> each.isConfirmed(ACCEPT)),
                                history.letters().size())
                + (settings.isOrderedByKey() ? summaryOfKeys() : "");
    }

    private String summaryOfKeys() {
        return ", %d removed jobs, %d deliveries out of order, %d overlaps"
                .formatted(
                        history.jobs().stream().filter(Job::removed).count(),
                        violationsOf(QueueRule.KEY_ORDER),
                        violationsOf(QueueRule.KEY_OVERLAP));
    }

    private long count(Predicate<Delivery> kind) {
        return history.deliveries().stream().filter(kind).count();
    }

    private void checkOrigins() {
        Map<String, Job> jobs = history.jobs().stream().collect(Collectors.toMap(Job::id, job -> job));
        for (Delivery delivery : history.deliveries()) {
            Job job = jobs.get(delivery.job());
            require(
                    QueueRule.NOTHING_INVENTED,
                    job != null
                            && job.partition() == delivery.partition().partition()
                            && job.offset() == delivery.offset(),
                    delivery);
        }
        history.letters()
                .forEach(letter -> require(QueueRule.NOTHING_INVENTED, jobs.containsKey(letter.job()), letter));
    }

    private void checkJob(JobTrace trace) {
        List<Delivery> deliveries = trace.deliveries();
        if (trace.job().aborted()) {
            require(
                    QueueRule.ABORTED_IS_HIDDEN,
                    deliveries.isEmpty() && trace.letters().isEmpty(),
                    trace);
            return;
        }
        long due = trace.job().sentAt() + settings.delay().toNanos();
        require(QueueRule.NOTHING_LOST, !trace.ends(history).isEmpty(), trace);
        require(QueueRule.NOT_EARLY, !trace.has(each -> each.fetch().answeredAt() < due), trace);
        require(QueueRule.DELIVERY_LIMIT, !trace.has(each -> each.count() > settings.deliveryLimit()), trace);
        require(
                QueueRule.FINISHED_ONCE,
                deliveries.stream().filter(this::finishes).count() <= 1,
                trace);
        for (Letter letter : trace.letters()) {
            require(QueueRule.NO_NEEDLESS_LETTER, settings.hasLetters() && trace.mayBeDead(history), trace);
            require(QueueRule.RIGHT_COPY, hasRightCopy(letter, trace.job()), trace);
        }
        violations.addAll(ReceiptRules.violations(trace, history));
        for (int i = 0; i < deliveries.size(); i++) {
            for (Delivery other : deliveries.subList(0, i)) {
                checkLocks(other, deliveries.get(i));
                checkEffect(other, deliveries.get(i));
                checkEffect(deliveries.get(i), other);
            }
        }
    }

    private boolean finishes(Delivery delivery) {
        return delivery.isConfirmed(ACCEPT) || JobTrace.isConfirmedDeath(delivery, settings);
    }

    private boolean hasRightCopy(Letter letter, Job job) {
        return letter.copyOf()
                .map(copied -> settings.hasCopies() && copied.equals(job.id()))
                .orElse(!settings.hasCopies() || job.removed() || job.topicDeleted());
    }

    private void checkLocks(Delivery one, Delivery other) {
        if (areOfOneTerm(one, other)) {
            boolean overlap = one.fetch().answeredAt() < other.heldUntil()
                    && other.fetch().answeredAt() < one.heldUntil();
            require(QueueRule.ONE_HOLDER, !overlap, List.of(one, other));
            require(
                    QueueRule.DISTINCT_COUNTS,
                    one.count() != other.count() || one.mayBeReturned() || other.mayBeReturned(),
                    List.of(one, other));
        }
    }

    static boolean areOfOneTerm(Delivery one, Delivery other) {
        return one.fetch().term().isPresent()
                && one.fetch().term().equals(other.fetch().term());
    }

    /** Checks what the acknowledgement of one delivery means for another delivery of the same job. */
    private void checkEffect(Delivery one, Delivery other) {
        if (!one.isConfirmed() || one.mayBeReturned()) {
            return;
        }
        List<Delivery> both = List.of(one, other);
        boolean isFetchedLater = other.fetch().sentAt() > one.answeredAt();
        if (finishes(one)) {
            // A client may hand out a delivery whose lock has ended long ago. Such a delivery is never confirmed.
            boolean isFresh = other.isConfirmed()
                    || (other.count() > one.count() && !history.allows(Allowance.LATE_ACKNOWLEDGEMENTS));
            boolean isReceivedLater = other.fetch().answeredAt() > one.answeredAt();
            require(QueueRule.NO_RETURN, !isFetchedLater && !(isReceivedLater && isFresh), both);
        } else if (other.count() <= one.count()) {
            require(QueueRule.RELEASE_IS_COUNTED, !isFetchedLater, both);
        } else if (mustAwaitBackoff(one, other)) {
            backoffs++;
            long waited = other.fetch().answeredAt() - one.acknowledgedAt() + ROUNDING_NANOS;
            require(
                    QueueRule.RETRY_BACKOFF,
                    waited >= settings.backoffAfter(one.count()).toNanos(),
                    both);
        }
    }

    private boolean mustAwaitBackoff(Delivery released, Delivery next) {
        if (history.allows(Allowance.CLOCK_JUMPS) && !areOfOneTerm(released, next)) {
            return false;
        }
        boolean isSameWorker = next.fetch().worker().equals(released.fetch().worker());
        long seenFrom = isSameWorker ? next.fetch().sentAt() : next.fetch().answeredAt();
        return !history.allows(Allowance.LATE_ACKNOWLEDGEMENTS) || seenFrom > released.acknowledgedAt();
    }

    private void checkCounters(Counters counters) {
        List<JobTrace> own = traces.stream()
                .filter(trace -> !trace.job().topicDeleted() && trace.job().partition() == counters.partition())
                .toList();
        List<Set<End>> jobs = own.stream()
                .filter(trace -> !trace.job().aborted())
                .map(trace -> trace.ends(history))
                .toList();
        boolean removes = history.allows(Allowance.REMOVED_MARKERS)
                || own.stream().anyMatch(trace -> trace.job().removed());
        long withoutJob = removes ? counters.endOffset() - jobs.size() : 0;
        long surplus = withoutJob + counters.leaderChanges() * (withoutJob + possibly(jobs, Set.of(End.EXPIRED)));
        checkCounter(counters, counters.dead(), jobs, EnumSet.of(End.DEAD_LETTER, End.DROPPED), 0);
        checkCounter(counters, counters.dropped(), jobs, EnumSet.of(End.DROPPED), 0);
        checkCounter(counters, counters.expired(), jobs, EnumSet.of(End.EXPIRED), surplus);
        checkCounter(
                counters, counters.dropped() + counters.expired(), jobs, EnumSet.of(End.DROPPED, End.EXPIRED), surplus);
    }

    private void checkCounter(Counters counters, long count, List<Set<End>> jobs, Set<End> counted, long surplus) {
        long min = jobs.stream()
                .filter(ends -> !ends.isEmpty() && counted.containsAll(ends))
                .count();
        long repeats = history.allows(Allowance.REPEATED_DEATHS) ? counters.leaderChanges() : 0;
        long unseen = history.allows(Allowance.UNSEEN_JOBS) ? counters.endOffset() - jobs.size() : 0;
        long max = (1 + repeats) * (possibly(jobs, counted) + unseen) + surplus;
        String evidence = counted + " must be " + min + " to " + max + " in " + counters;
        require(QueueRule.COUNTERS_MISS_NOTHING, count >= min, evidence);
        require(QueueRule.COUNTERS_ADD_NOTHING, count <= max, evidence);
    }

    private static long possibly(List<Set<End>> jobs, Set<End> counted) {
        return jobs.stream()
                .filter(ends -> !Collections.disjoint(ends, counted))
                .count();
    }

    /** Compares only partitions with the same leader: a slow broker rightly delivers less than a fast one. */
    private void checkShare(Share share) {
        long largest = history.shares().stream()
                .filter(other -> other.leader().equals(share.leader()))
                .mapToLong(Share::deliveries)
                .max()
                .orElseThrow();
        require(
                QueueRule.FAIR_SHARES,
                largest < MIN_DELIVERIES_FOR_FAIRNESS || largest <= MAX_SHARE_RATIO * share.deliveries(),
                share + " of " + history.shares());
    }

    private void require(QueueRule rule, boolean holds, Object evidence) {
        if (!holds) {
            violations.add(new Violation(rule, evidence.toString()));
        }
    }
}
