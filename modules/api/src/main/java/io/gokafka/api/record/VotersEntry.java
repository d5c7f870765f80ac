package io.gokafka.api.record;

import io.gokafka.api.BrokerId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * The first entry of a term: a control batch whose value lists that term's voters as comma-separated text, with the preferred leader first.
 * Its type is {@link ControlBatch.Type#VOTERS} if the voters differ from those of the previous term, and
 * {@link ControlBatch.Type#LEADER_CHANGE} otherwise. Consensus writes these entries, and so does the recovery of a stopped broker.
 */
public final class VotersEntry {
    private VotersEntry() {}

    /**
     * Creates the entry, without its term.
     *
     * @param timestamp epoch milliseconds
     */
    public static RecordBatch toBatch(List<BrokerId> voters, boolean changed, long timestamp) {
        StringJoiner value = new StringJoiner(",");
        for (BrokerId voter : voters) {
            value.add(voter.value());
        }
        ControlBatch.Type type = changed ? ControlBatch.Type.VOTERS : ControlBatch.Type.LEADER_CHANGE;
        return new ControlBatch(type, value.toString().getBytes(StandardCharsets.UTF_8)).toBatch(timestamp);
    }

    /**
     * The voters in an entry; empty if the entry is of another kind.
     *
     * @throws InvalidBatchException if the value is not a list of brokers
     */
    public static Optional<List<BrokerId>> of(RecordBatch batch) {
        if (!batch.isControl()) {
            return Optional.empty();
        }
        ControlBatch control = ControlBatch.of(batch);
        return switch (control.type()) {
            case VOTERS, LEADER_CHANGE -> Optional.of(parse(new String(control.value(), StandardCharsets.UTF_8)));
            case ABORT, COMMIT, LOG_START, COMPACTION, SOURCE_EPOCH, PROMOTED, TIERED, KEYS_SEALED -> Optional.empty();
        };
    }

    private static List<BrokerId> parse(String value) {
        try {
            List<BrokerId> voters = new ArrayList<>();
            for (String name : value.split(",")) {
                voters.add(new BrokerId(name));
            }
            return List.copyOf(voters);
        } catch (IllegalArgumentException e) {
            throw new InvalidBatchException("the first entry of a term has an invalid voter list '" + value + "'");
        }
    }
}
