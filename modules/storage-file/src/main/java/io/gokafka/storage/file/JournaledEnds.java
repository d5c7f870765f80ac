package io.gokafka.storage.file;

import io.gokafka.api.LogId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a {@link Journal} that is not in use has of each log, for those who look at a stopped broker: after a loss of power it may be
 * nowhere else, until the next start writes it back.
 */
final class JournaledEnds implements JournalFrame.Pieces {
    /**
     * Bytes of a segment that the journal has, without a gap.
     *
     * @param to the position after the last one; 0 when there are none
     */
    record Range(long serial, long from, long to) {
        static final Range NONE = new Range(0, 0, 0);

        /** Whether a log whose whole batches end at a position gets more by the next start. */
        boolean goesOnFrom(Segment segment, long position) {
            return serial == segment.serial() && from <= position && position < to;
        }

        /** Up to which position the next start knows a segment to have been synced; 0 when it knows nothing from here. */
        long syncedIn(Segment segment) {
            return serial == segment.serial() ? to : 0;
        }
    }

    private final Map<LogId, Range> ranges = new HashMap<>();
    private final Map<LogId, JournaledVote> votes = new HashMap<>();
    private List<JournalReader.Damage> damage = List.of();

    private JournaledEnds() {}

    /** Reads the journal in a storage's directory. */
    static JournaledEnds read(Path directory) throws IOException {
        JournaledEnds ends = new JournaledEnds();
        ends.damage = new JournalReader().read(directory, ends);
        return ends;
    }

    @Override
    public void take(LogId log, long serial, long position, ByteBuffer bytes) {
        ranges.merge(log, new Range(serial, position, position + bytes.remaining()), JournaledEnds::join);
    }

    @Override
    public void take(LogId log, JournaledVote vote) {
        votes.put(log, vote);
    }

    private static Range join(Range before, Range next) {
        boolean goesOn = before.serial() == next.serial() && before.to() == next.from();
        return goesOn ? new Range(next.serial(), before.from(), next.to()) : next;
    }

    /** Where the journal is damaged. With damage, the next start deletes all votes. */
    List<JournalReader.Damage> damage() {
        return damage;
    }

    /** The last vote of a log of this name. */
    Optional<JournaledVote> voteOf(LogId log) {
        return Optional.ofNullable(votes.get(log));
    }

    Range of(LogId log) {
        return ranges.getOrDefault(log, Range.NONE);
    }
}
