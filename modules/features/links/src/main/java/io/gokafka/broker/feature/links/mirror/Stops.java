package io.gokafka.broker.feature.links.mirror;

import java.util.OptionalLong;

/** Creates stops with their messages. */
final class Stops {
    private static final String COPY_ANEW = "delete the mirror topic so that the link copies it again";
    private static final String KEEP_OR_COPY_ANEW =
            "Keep what was copied with 'gokafka links promote --force', or " + COPY_ANEW;

    private Stops() {}

    static MirrorStop lostRecords(long mirrorEnd, OptionalLong agreesUpTo) {
        String where = agreesUpTo.isPresent()
                ? " and matches the source no further than offset " + agreesUpTo.getAsLong()
                : "";
        return of(
                MirrorStop.Kind.SOURCE_LOST_RECORDS,
                "the source has lost records that were already copied, as can happen after an unclean leader election: the mirror topic ends at offset "
                        + mirrorEnd + where + ". " + KEEP_OR_COPY_ANEW);
    }

    static MirrorStop recreated() {
        return of(
                MirrorStop.Kind.SOURCE_RECREATED, "the source topic was deleted and re-created. " + KEEP_OR_COPY_ANEW);
    }

    static MirrorStop gap(long mirrorEnd, long sourceStart) {
        return new MirrorStop(
                MirrorStop.Kind.GAP,
                "the source deleted offsets " + mirrorEnd + " to " + (sourceStart - 1) + " before they were"
                        + " copied. Run 'gokafka links resume --accept-gaps' to continue from offset " + sourceStart
                        + ", which also deletes the earlier records in this cluster",
                OptionalLong.of(sourceStart));
    }

    static MirrorStop behindCompaction(long mirrorEnd, long sourceEnd, long tombstoneMillis) {
        return new MirrorStop(
                MirrorStop.Kind.BEHIND_COMPACTION,
                "the mirror topic lagged for longer than delete.retention.ms (" + tombstoneMillis
                        + "), and the source has"
                        + " compacted records from offset " + mirrorEnd
                        + " onward. Tombstones may have been missed, so deleted keys"
                        + " may remain on this cluster. Increase delete.retention.ms at the source, and " + COPY_ANEW,
                OptionalLong.of(sourceEnd));
    }

    /** Adds whether the operator can accept the loss. A transaction whose marker is gone would be ended by its producer's next marker. */
    static MirrorStop withChoice(MirrorStop stop, boolean hasOpenTransaction) {
        if (stop.kind() != MirrorStop.Kind.BEHIND_COMPACTION) {
            return stop;
        }
        return hasOpenTransaction
                ? of(
                        stop.kind(),
                        stop.message()
                                + ". Copying cannot continue because the marker of an open transaction may also have been removed")
                : new MirrorStop(
                        stop.kind(),
                        stop.message() + ". Alternatively, continue with 'gokafka links resume --accept-gaps'",
                        stop.gapEnd());
    }

    static MirrorStop badBatch(long offset, String why) {
        return of(
                MirrorStop.Kind.BAD_BATCH,
                "the source's batch at offset " + offset + " cannot be copied: " + why + ". Delete the source's records"
                        + " through the end of that batch or let them expire, then run 'gokafka links resume'");
    }

    static MirrorStop unsupported() {
        return of(
                MirrorStop.Kind.UNSUPPORTED,
                "links require a consensus plugin that implements ReplicaGroup.proposeAt, but this broker's plugin does"
                        + " not: use the built-in consensus or a newer version of the plugin");
    }

    private static MirrorStop of(MirrorStop.Kind kind, String message) {
        return new MirrorStop(kind, message, OptionalLong.empty());
    }
}
