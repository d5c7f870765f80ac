package io.gokafka.storage.rocksdb.legacy;

import io.gokafka.api.storage.CorruptLogException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The entries that all logs have together: how many bytes they are, and which keys lie between them. Those are of entries that were
 * dropped.
 *
 * @param bytes of all batches
 * @param gaps what lies before, between and behind the keys of the logs' pieces, in order
 */
record LiveEntries(long bytes, List<Gap> gaps) {
    /**
     * Keys that no log has.
     *
     * @param from the first of them
     * @param to the first one behind them
     */
    record Gap(byte[] from, byte[] to) {}

    /** The keys of a piece from its first entry on, and the bytes of its batches. */
    private record Extent(int number, int serial, long fromIndex, long bytes) {
        byte[] from() {
            return Keys.entry(number, serial, fromIndex);
        }

        byte[] to() {
            return Keys.entry(number, serial, KeyRange.END);
        }

        /** Whether nothing can have been dropped between this one and the next. */
        boolean isFollowedBy(Extent next) {
            return next.number == number && next.serial == serial + 1 && next.fromIndex == 0;
        }
    }

    /**
     * Looks at all logs, of which some may change or be deleted meanwhile.
     *
     * @throws CorruptLogException when one is damaged
     */
    static LiveEntries of(Database database) {
        Collection<Integer> numbers = Registry.numbers(database).values();
        List<Extent> extents = new ArrayList<>();
        numbers.stream().sorted().forEach(number -> extents.addAll(extents(database, number)));
        return new LiveEntries(extents.stream().mapToLong(Extent::bytes).sum(), gaps(extents));
    }

    /** Those of one log, in the order of their keys; with the one that a compaction is writing. */
    private static List<Extent> extents(Database database, int number) {
        Positions positions = new Positions(database, number);
        List<Extent> extents = new ArrayList<>();
        List<Piece> pieces = LogOpener.pieces(database, number);
        byte[] start = database.get(Family.SMALL, Keys.start(number));
        if (start == null || pieces.isEmpty()) {
            return extents;
        }
        Start begin = Start.decode(start);
        for (Piece piece : pieces) {
            boolean first = extents.isEmpty();
            long size = piece.equals(pieces.getLast()) ? end(positions, piece) : piece.size();
            extents.add(new Extent(
                    number, piece.serial(), first ? begin.firstIndex() : 0, first ? size - begin.dropped() : size));
        }
        byte[] draft = database.get(Family.SMALL, Keys.draft(number));
        if (draft != null) {
            Piece written = new Piece(Keys.numberIn(draft), 0, 0);
            extents.add(new Extent(number, written.serial(), 0, end(positions, written)));
        }
        extents.sort((one, other) -> Integer.compare(one.serial, other.serial));
        return extents;
    }

    private static long end(Positions positions, Piece piece) {
        return positions.last(piece).map(StoredPosition::end).orElse(0L);
    }

    private static List<Gap> gaps(List<Extent> extents) {
        List<Gap> gaps = new ArrayList<>();
        byte[] from = Keys.entry(0, 0, 0);
        for (int i = 0; i < extents.size(); i++) {
            if (i == 0 || !extents.get(i - 1).isFollowedBy(extents.get(i))) {
                gaps.add(new Gap(from, extents.get(i).from()));
            }
            from = extents.get(i).to();
        }
        gaps.add(new Gap(from, Keys.entry(Integer.MAX_VALUE, Integer.MAX_VALUE, KeyRange.END)));
        return gaps;
    }
}
