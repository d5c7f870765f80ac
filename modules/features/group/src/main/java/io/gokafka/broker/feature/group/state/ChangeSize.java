package io.gokafka.broker.feature.group.state;

import io.gokafka.broker.state.Decision;
import java.util.List;

/** What changes of groups take in the log. */
public final class ChangeSize {
    /** The most bytes that one request may append: a batch has to stay below the usual limit of 1 MiB. */
    public static final int MAX = 1_000_000;

    /** An upper bound of what a batch adds to a record's key and value. */
    private static final int RECORD_OVERHEAD = 16;

    private ChangeSize() {}

    /** How many bytes some changes take in the log, at most. */
    public static long of(List<GroupRecord> changes) {
        return of(new Outcome<>(changes, true).toDecision());
    }

    /** How many bytes a decision takes in the log, at most. */
    public static long of(Decision<?> decision) {
        return decision.records().stream()
                .mapToLong(r -> RECORD_OVERHEAD + r.key().length + (r.value() == null ? 0 : r.value().length))
                .sum();
    }
}
