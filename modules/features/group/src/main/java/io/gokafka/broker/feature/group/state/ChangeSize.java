package io.gokafka.broker.feature.group.state;

import io.gokafka.broker.state.Decision;
import java.util.List;

/** The size of group changes in the log. */
public final class ChangeSize {
    /** The maximum number of bytes that one request may append, so that a batch stays under the default limit of 1 MiB. */
    public static final int MAX = 1_000_000;

    /** An upper bound on a record's size beyond its key and value. */
    private static final int RECORD_OVERHEAD = 16;

    private ChangeSize() {}

    /** An upper bound on the size of these changes in the log, in bytes. */
    public static long of(List<GroupRecord> changes) {
        return of(new Outcome<>(changes, true).toDecision());
    }

    /** An upper bound on the size of a decision in the log, in bytes. */
    public static long of(Decision<?> decision) {
        return decision.records().stream()
                .mapToLong(r -> RECORD_OVERHEAD + r.key().length + (r.value() == null ? 0 : r.value().length))
                .sum();
    }
}
