package io.gokafka.search;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.record.VotersEntry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * An entry of a log. Entries are equal when all their bytes are equal.
 *
 * @param voters empty for a record
 */
record Entry(long term, ByteBuffer bytes, List<BrokerId> voters) {
    static List<Entry> allIn(ByteBuffer batches) {
        List<Entry> entries = new ArrayList<>();
        for (RecordBatch batch : RecordBatches.in(batches.duplicate())) {
            entries.add(new Entry(
                    batch.leaderEpoch(),
                    copy(batch.buffer()),
                    VotersEntry.of(batch).orElse(List.of())));
        }
        return List.copyOf(entries);
    }

    /** A log writes offsets into the buffers that it gets, so each replica needs a copy. */
    static ByteBuffer copy(ByteBuffer bytes) {
        return ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip();
    }

    @Override
    public String toString() {
        return term + ":" + (voters.isEmpty() ? "record" : Names.letters(voters));
    }
}
