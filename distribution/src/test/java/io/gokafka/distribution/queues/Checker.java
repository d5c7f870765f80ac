package io.gokafka.distribution.queues;

import io.gokafka.distribution.queues.JobTrace.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Judges the history of a queue. Pure. No rule depends on how fast the machine is. */
final class Checker {
    /** What can be wrong. */
    enum Fault {
        LOST,
        INVENTED,
        ABORTED_DELIVERED,
        EARLY,
        DELIVERED_AFTER_FINISH,
        NEEDLESS_LETTER,
        WRONG_COPY,
        COUNT_TOO_LOW,
        COUNT_TOO_HIGH,
        STARVED
    }

    record Violation(Fault fault, String evidence) {}

    /** With fewer deliveries, the order of the first fetches decides the shares. */
    private static final int MIN_DELIVERIES_FOR_FAIRNESS = 40;

    /** Equal turns give unequal shares: a turn has up to two batches, or only one job at its last delivery. */
    private static final int MAX_SHARE_RATIO = 10;

    private final History history;
    private final Settings settings;
    private final List<JobTrace> traces;
    private final List<Violation> violations = new ArrayList<>();

    private Checker(History history) {
        this.history = history;
        this.settings = history.settings();
        this.traces = JobTrace.allOf(history);
    }

    static List<Violation> check(History history) {
        Checker checker = new Checker(history);
        checker.checkOrigins();
        checker.traces.forEach(checker::checkJob);
        history.counts().forEach(checker::checkCounts);
        history.shares().forEach(checker::checkShare);
        return checker.violations;
    }

    private void checkOrigins() {
        Set<Integer> ids = history.jobs().stream().map(Job::id).collect(Collectors.toSet());
        Set<Job.Position> positions = history.jobs().stream().map(Job::position).collect(Collectors.toSet());
        history.attempts().forEach(attempt -> reportIf(!ids.contains(attempt.job()), Fault.INVENTED, attempt));
        history.letters().forEach(letter -> reportIf(!positions.contains(letter.origin()), Fault.INVENTED, letter));
    }

    private void checkJob(JobTrace trace) {
        if (trace.job().aborted()) {
            reportIf(!trace.attempts().isEmpty() || !trace.letters().isEmpty(), Fault.ABORTED_DELIVERED, trace);
            return;
        }
        long due = trace.job().sentMillis() + settings.delayMillis();
        reportIf(trace.outcomes(settings).isEmpty(), Fault.LOST, trace);
        reportIf(trace.has(attempt -> attempt.receivedMillis() < due), Fault.EARLY, trace);
        reportIf(cameAfterFinish(trace), Fault.DELIVERED_AFTER_FINISH, trace);
        for (Letter letter : trace.letters()) {
            reportIf(trace.attempts().isEmpty() || trace.has(Attempt::isConfirmedAccept), Fault.NEEDLESS_LETTER, trace);
            reportIf(!hasRightCopy(letter, trace), Fault.WRONG_COPY, trace);
        }
    }

    /** A client may hand out a delivery whose lock has ended long ago. Such a delivery has no higher count, and is never confirmed. */
    private static boolean cameAfterFinish(JobTrace trace) {
        List<Attempt> finishes =
                trace.attempts().stream().filter(Attempt::finishes).toList();
        if (finishes.size() != 1) {
            return finishes.size() > 1;
        }
        Attempt finish = finishes.getFirst();
        return trace.has(later -> later.receivedMillis() > finish.answeredMillis()
                && (later.confirmed() || later.count() > finish.count()));
    }

    private boolean hasRightCopy(Letter letter, JobTrace trace) {
        if (letter.copyOf().isEmpty()) {
            return !settings.hasCopies() || trace.removed() || trace.topicDeleted();
        }
        return settings.hasCopies() && letter.copyOf().get() == trace.job().id();
    }

    private void checkCounts(History.Counts counts) {
        List<JobTrace> own = traces.stream()
                .filter(trace -> !trace.topicDeleted() && trace.job().position().partition() == counts.partition())
                .toList();
        List<Set<Outcome>> jobs = own.stream()
                .filter(trace -> !trace.job().aborted())
                .map(trace -> trace.outcomes(settings))
                .toList();
        // Removed markers and aborted records count as expired too, and each new leader may count an offset again.
        long withoutJob = own.stream().anyMatch(JobTrace::removed) ? counts.endOffset() - jobs.size() : 0;
        long surplus = withoutJob + counts.leaderChanges() * (withoutJob + possibly(jobs, Set.of(Outcome.EXPIRED)));
        checkCount(counts, counts.dead(), jobs, EnumSet.of(Outcome.DEAD_LETTER, Outcome.DROPPED), 0);
        checkCount(counts, counts.dropped(), jobs, EnumSet.of(Outcome.DROPPED), 0);
        checkCount(counts, counts.expired(), jobs, EnumSet.of(Outcome.EXPIRED), surplus);
        checkCount(
                counts,
                counts.dropped() + counts.expired(),
                jobs,
                EnumSet.of(Outcome.DROPPED, Outcome.EXPIRED),
                surplus);
    }

    private void checkCount(
            History.Counts counts, long count, List<Set<Outcome>> jobs, Set<Outcome> counted, long surplus) {
        long min = jobs.stream()
                .filter(outcomes -> !outcomes.isEmpty() && counted.containsAll(outcomes))
                .count();
        long max = possibly(jobs, counted) + surplus;
        String evidence = counted + " must be " + min + " to " + max + " in " + counts;
        reportIf(count < min, Fault.COUNT_TOO_LOW, evidence);
        reportIf(count > max, Fault.COUNT_TOO_HIGH, evidence);
    }

    private static long possibly(List<Set<Outcome>> jobs, Set<Outcome> counted) {
        return jobs.stream()
                .filter(outcomes -> !Collections.disjoint(outcomes, counted))
                .count();
    }

    /** Compares only partitions with the same leader: a slow broker rightly delivers less than a fast one. */
    private void checkShare(History.Share share) {
        long largest = history.shares().stream()
                .filter(other -> other.leader().equals(share.leader()))
                .mapToLong(History.Share::deliveries)
                .max()
                .orElseThrow();
        reportIf(
                largest >= MIN_DELIVERIES_FOR_FAIRNESS && largest > MAX_SHARE_RATIO * share.deliveries(),
                Fault.STARVED,
                share + " of " + history.shares());
    }

    private void reportIf(boolean isViolated, Fault fault, Object evidence) {
        if (isViolated) {
            violations.add(new Violation(fault, evidence.toString()));
        }
    }
}
