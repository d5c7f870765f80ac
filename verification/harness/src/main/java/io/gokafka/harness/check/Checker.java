package io.gokafka.harness.check;

import io.gokafka.harness.history.Event;
import io.gokafka.harness.history.FinalLog;
import io.gokafka.harness.history.ReplicaLog;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Judges a run by all rules. Stateless; a million events take seconds. */
public final class Checker {
    /** What retention leaves at least of a partition of a topic that it shortens. */
    public static final long RETAINED_BYTES = 1 << 20;

    private static final List<Rule> RULES = List.of(
            new HistoryIsSound(),
            new BeginningIsThere(),
            new RetentionLeavesEnough(),
            new AcknowledgedIsThere(),
            new NoDuplicates(),
            new NothingUnsent(),
            new SameRecordAtOffset(),
            new Order(),
            new ReadIsKept(),
            new ReadsInOrder(),
            new EndIsOfNow(),
            new CommittedNeverGoesBack(),
            new AbortedIsHidden(),
            new TransactionsAreWhole(),
            new InputsGoWithOutputs(),
            new TransactionsAreOrdered(),
            new FencedWritesNothing(),
            new ProducersGoOn(),
            new StableOffsetCatchesUp(),
            new OffsetsAreDense(),
            new ReplicasAgree());

    private Checker() {}

    /** All rules, in the order of judging. */
    public static List<Rule> rules() {
        return RULES;
    }

    /** Says of a run that broke off no more than how much was done: nothing is found, and nothing can be. */
    public static Verdict unjudged(List<Event> events) {
        return new Verdict(List.of(), Map.of(), 0, Statistics.of(Judged.of(events, List.of(), Map.of(), Set.of())));
    }

    /**
     * Judges a run.
     *
     * @param events those of one client in the order of its doings, as {@link io.gokafka.harness.history.History} has them
     * @param finalLogs of all partitions that something was sent to; those of deleted topics may be left out
     * @param replicas by the name of the node, read after all replicas had caught up; empty when they were not looked at
     * @param shortened the topics whose records retention may delete, from the beginning, down to {@link #RETAINED_BYTES}; of all
     *     others nothing may be missing. The final logs of these begin where a broker said at last, before the replicas were read
     * @throws IllegalArgumentException when there are two final logs of a partition
     */
    public static Verdict judge(
            List<Event> events,
            List<FinalLog> finalLogs,
            Map<String, List<ReplicaLog>> replicas,
            Set<String> shortened) {
        Judged run = Judged.of(events, finalLogs, replicas, shortened);
        List<Violation> violations = new ArrayList<>();
        Map<String, Long> counts = new LinkedHashMap<>();
        long excused = 0;
        for (Rule rule : RULES) {
            Findings findings = new Findings(rule.name());
            rule.check(run, findings);
            violations.addAll(findings.kept());
            counts.put(rule.name(), findings.count());
            excused += findings.excused();
        }
        return new Verdict(violations, counts, excused, Statistics.of(run));
    }
}
