package io.gokafka.broker.feature.links.copy;

import java.util.OptionalLong;

/** The texts of the stops. */
final class Stops {
    private static final String COPY_ANEW = "delete the topic here, so that the link copies it anew";
    private static final String KEEP_OR_COPY_ANEW =
            "Keep what was copied with 'gokafka links promote --force', or " + COPY_ANEW;

    private Stops() {}

    static CopyStop lostRecords(long copyEnd, OptionalLong agreesUpTo) {
        String where =
                agreesUpTo.isPresent() ? ", and agrees with the source at most up to " + agreesUpTo.getAsLong() : "";
        return of(
                CopyStop.Kind.SOURCE_LOST_RECORDS,
                "the source has lost records that were copied, as after an unclean election: the copy ends at offset "
                        + copyEnd + where + ". " + KEEP_OR_COPY_ANEW);
    }

    static CopyStop recreated() {
        return of(
                CopyStop.Kind.SOURCE_RECREATED,
                "the topic was deleted at the source, and a new topic has its name. " + KEEP_OR_COPY_ANEW);
    }

    static CopyStop gap(long copyEnd, long sourceStart) {
        return new CopyStop(
                CopyStop.Kind.GAP,
                "the source has deleted the offsets " + copyEnd + " to " + (sourceStart - 1) + " before they were"
                        + " copied. 'gokafka links resume --accept-gaps' goes on at offset " + sourceStart
                        + ", and deletes the earlier records here too",
                OptionalLong.of(sourceStart));
    }

    static CopyStop behindCompaction(long copyEnd, long sourceEnd, long tombstoneMillis) {
        return new CopyStop(
                CopyStop.Kind.BEHIND_COMPACTION,
                "the copy was behind for longer than delete.retention.ms (" + tombstoneMillis + "), and the source has"
                        + " compacted records from offset " + copyEnd + " on. Tombstones may be gone, so deleted keys"
                        + " may stay in the copy. Raise delete.retention.ms at the source, and " + COPY_ANEW,
                OptionalLong.of(sourceEnd));
    }

    /** Adds whether the operator can accept the loss. A transaction whose marker is gone would end with its producer's next marker. */
    static CopyStop withChoice(CopyStop stop, boolean hasOpenTransaction) {
        if (stop.kind() != CopyStop.Kind.BEHIND_COMPACTION) {
            return stop;
        }
        return hasOpenTransaction
                ? of(
                        stop.kind(),
                        stop.message()
                                + ". The copy cannot go on, as the marker of an open transaction may be gone too")
                : new CopyStop(
                        stop.kind(),
                        stop.message() + ". Or go on with 'gokafka links resume --accept-gaps'",
                        stop.gapEnd());
    }

    static CopyStop badBatch(long offset, String why) {
        return of(
                CopyStop.Kind.BAD_BATCH,
                "the source's batch at offset " + offset + " cannot be copied: " + why + ". Delete the source's records"
                        + " up to the end of that batch, or let them expire; then run 'gokafka links resume'");
    }

    static CopyStop unsupported() {
        return of(
                CopyStop.Kind.UNSUPPORTED,
                "links need a consensus plugin that implements ReplicaGroup.proposeAt, and this broker's plugin does"
                        + " not: use the built-in consensus, or a later version of the plugin");
    }

    private static CopyStop of(CopyStop.Kind kind, String message) {
        return new CopyStop(kind, message, OptionalLong.empty());
    }
}
