package io.gokafka.broker.feature.share;

import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.Acknowledgement;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import java.util.ArrayList;
import java.util.List;

/** Validates one partition's acknowledgements, and merges adjacent ones of the same type. Pure. */
final class Acknowledgements {
    /** Consecutive offsets with one type. */
    record Run(long first, long last, AcknowledgeType type, boolean isUnseen) {}

    private Acknowledgements() {}

    /**
     * The acknowledgements as runs, in ascending order.
     *
     * @throws RequestException {@code INVALID_REQUEST} if the offsets or the number of types are invalid
     */
    static List<Run> runs(List<Acknowledgement> acknowledgements) {
        List<Run> runs = new ArrayList<>();
        long next = 0;
        for (Acknowledgement each : acknowledgements) {
            check(each, next);
            next = each.lastOffset() + 1;
            if (each.unseen()) {
                runs.add(new Run(each.firstOffset(), each.lastOffset(), AcknowledgeType.RELEASE, true));
                continue;
            }
            List<AcknowledgeType> types = each.types();
            int from = 0;
            for (int i = 1; i < types.size(); i++) {
                if (types.get(i) != types.get(from)) {
                    add(runs, each.firstOffset() + from, each.firstOffset() + i - 1, types.get(from));
                    from = i;
                }
            }
            add(runs, each.firstOffset() + from, each.lastOffset(), types.get(from));
        }
        return runs;
    }

    private static void add(List<Run> runs, long first, long last, AcknowledgeType type) {
        boolean continues = !runs.isEmpty()
                && runs.getLast().last == first - 1
                && runs.getLast().type == type
                && !runs.getLast().isUnseen;
        runs.add(new Run(continues ? runs.removeLast().first : first, last, type, false));
    }

    private static void check(Acknowledgement given, long lowest) {
        long first = given.firstOffset();
        long last = given.lastOffset();
        if (first < lowest || last < first || last == Long.MAX_VALUE) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "invalid acknowledgment range " + first + " to " + last
                            + ": offsets must be non-negative, ascending and non-overlapping");
        }
        int types = given.types().size();
        if (given.unseen() ? types != 0 : (types != 1 && types != last - first + 1)) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "the acknowledgment for offsets " + first + " to " + last + " has " + types
                            + " types; specify a single type, one per offset, or none for unseen records");
        }
    }
}
