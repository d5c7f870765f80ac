package io.gokafka.common.storage;

import io.gokafka.api.storage.EntryPosition;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.OffsetOutOfRangeException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A slice, and the position of its first entry. Obtaining both takes two lookups, between which compaction may replace entries with a
 * {@linkplain io.gokafka.api.record.Hole hole}; in that case both are repeated.
 *
 * @param first the slice's first entry
 * @param slice not empty; the caller must close it
 */
public record PlacedSlice(EntryPosition first, LogSlice slice) {
    /**
     * Reads a slice along with its position.
     *
     * @param place looks up the entry at which the read starts
     * @param read reads from that entry on
     * @return empty if the read is empty
     * @throws OffsetOutOfRangeException if the entry was dropped during the read
     */
    public static Optional<PlacedSlice> of(Supplier<Optional<EntryPosition>> place, Supplier<LogSlice> read) {
        while (true) {
            Optional<EntryPosition> before = place.get();
            LogSlice slice = read.get();
            if (slice.size() == 0) {
                slice.close();
                return Optional.empty();
            }
            try {
                // A hole never shrinks, so a position that is the same before and after was also the same in between.
                Optional<EntryPosition> after = place.get();
                if (before.isPresent() && before.equals(after)) {
                    return Optional.of(new PlacedSlice(before.get(), slice));
                }
                if (after.isEmpty()) {
                    throw new OffsetOutOfRangeException("the data was deleted while it was being read");
                }
            } catch (RuntimeException e) {
                slice.close();
                throw e;
            }
            slice.close();
        }
    }
}
