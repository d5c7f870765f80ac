package io.gokafka.broker.feature.management.console;

import io.gokafka.api.record.Record;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.search.RecordSearch;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * What a call that reads records asks for, except where to begin.
 *
 * @param limit the most records of the answer
 * @param isBackward whether the records before the cursor are read, the newest first
 * @param isPartial whether a partition that cannot be read is named in the answer, instead of failing the call
 * @param shown the form in which a record is searched and shown; empty to leave the record out
 */
record ScanQuery(
        RecordSearch search,
        int limit,
        Isolation isolation,
        boolean isBackward,
        boolean isPartial,
        Function<Record, Optional<Record>> shown) {
    /** These failures are not those of one partition. */
    private static final Set<ErrorCode> OF_THE_CALL = EnumSet.of(
            ErrorCode.INVALID_REQUEST,
            ErrorCode.INVALID_REGULAR_EXPRESSION,
            ErrorCode.OFFSET_OUT_OF_RANGE,
            ErrorCode.OVERLOADED,
            ErrorCode.UNKNOWN_TOPIC);

    /** Compiles the search, which is CPU work. */
    static ScanQuery of(Fields fields) {
        String in = fields.choice("in", List.of("all", "key", "value", "headers"));
        return new ScanQuery(
                new RecordSearch(
                        fields.text("search").orElse(""),
                        fields.flag("regex"),
                        RecordSearch.Part.valueOf(in.toUpperCase(Locale.ROOT)),
                        fields.text("filter").orElse("")),
                fields.integer("limit", 1, 200).orElse(50),
                fields.flag("committed") ? Isolation.READ_COMMITTED : Isolation.READ_UNCOMMITTED,
                fields.choice("direction", List.of("forward", "backward")).equals("backward"),
                fields.flag("partial"),
                Optional::of);
    }

    /** The failure of one partition, for the answer. Throws the refusal when the whole call has to fail. */
    Failure tolerate(RequestException refusal) {
        if (!isPartial || OF_THE_CALL.contains(refusal.code())) {
            throw refusal;
        }
        return refusal.failure();
    }
}
