package io.gokafka.broker.compaction;

import io.gokafka.api.storage.LogSegment;
import java.util.ArrayList;
import java.util.List;

/** Says which segments become one when they are rewritten: neighbours that are not more than one together. Pure. */
final class SegmentGroups {
    /** So many small segments become one although they lose nothing. Else their number would grow without end. */
    static final int MANY_SEGMENTS = 32;

    private SegmentGroups() {}

    /**
     * Segments that are rewritten together.
     *
     * @param segments oldest first
     * @param lastIndex index of the last entry
     */
    record Group(List<LogSegment> segments, long lastIndex) {
        /** What is written in the segments' place is not more. */
        long bytes() {
            return segments.stream().mapToLong(LogSegment::sizeInBytes).sum();
        }

        long lastIndexOf(int segment) {
            return segment + 1 < segments.size() ? segments.get(segment + 1).firstIndex() - 1 : lastIndex;
        }

        /**
         * The segment at which the rewrite begins; the number of segments when nothing is written. Of many unchanged segments, a segment that is
         * larger than all later segments together stays. So merging copies a record only a few times.
         *
         * @param unchanged how many segments at the group's start lose nothing
         */
        int firstToRewrite(int unchanged) {
            if (unchanged < MANY_SEGMENTS) {
                return unchanged;
            }
            int first = 0;
            for (long rest = bytes(); first < unchanged && segments.get(first).sizeInBytes() > rest / 2; first++) {
                rest -= segments.get(first).sizeInBytes();
            }
            return first;
        }
    }

    /**
     * The groups, oldest first: in that order they must be rewritten, so that a tombstone does not go before what it deletes.
     *
     * @param segments of the log, oldest first
     * @param toIndex segments that begin behind it are left alone, and so is the active one
     * @param maxBytes of a group of several segments, as they are now
     */
    static List<Group> of(List<LogSegment> segments, long toIndex, long maxBytes) {
        List<Group> groups = new ArrayList<>();
        long bytes = 0;
        for (int i = 0; i < segments.size() - 1; i++) {
            LogSegment segment = segments.get(i);
            if (segment.active() || segment.firstIndex() > toIndex) {
                break;
            }
            long lastIndex = segments.get(i + 1).firstIndex() - 1;
            bytes += segment.sizeInBytes();
            if (groups.isEmpty() || bytes > maxBytes) {
                groups.add(new Group(segments.subList(i, i + 1), lastIndex));
                bytes = segment.sizeInBytes();
            } else {
                groups.add(new Group(
                        segments.subList(i - groups.removeLast().segments().size(), i + 1), lastIndex));
            }
        }
        return groups;
    }
}
