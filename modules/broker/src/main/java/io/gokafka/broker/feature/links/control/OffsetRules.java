package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.CommittedOffset;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Which of a source's committed offsets is stored here. Pure. */
final class OffsetRules {
    /** The offsets of a group without members expire. So an offset that stands still is committed again after this time. */
    private static final long REFRESH_MILLIS = TimeUnit.HOURS.toMillis(1);

    private OffsetRules() {}

    /**
     * The offset to commit, if any. It is never beyond the copy's end. It has no leader epoch, because Java's consumer would ignore this
     * cluster's lower epochs.
     *
     * <p>A group may have moved here before its topics. Its progress here is kept: an offset goes back only when the source's has gone back.
     * A new leader of the metadata has not seen that. It takes an offset with a leader epoch for one that a consumer has committed here.
     *
     * @param sourceBefore the source's offset at the last copy, if this leader of the metadata has made one
     */
    static Optional<CommittedOffset> next(
            CommittedOffset source,
            OptionalLong sourceBefore,
            Optional<CommittedOffset> present,
            long end,
            long nowMillis) {
        if (source.offset() < 0) {
            return Optional.empty();
        }
        CommittedOffset wanted = new CommittedOffset(Math.min(source.offset(), end), source.metadata(), 0);
        return Optional.of(wanted)
                .filter(_ -> present.isEmpty() || replaces(wanted, source, sourceBefore, present.get(), nowMillis));
    }

    private static boolean replaces(
            CommittedOffset wanted,
            CommittedOffset source,
            OptionalLong sourceBefore,
            CommittedOffset here,
            long nowMillis) {
        boolean mayBeCopied = here.term() < 0;
        if (source.offset() < here.offset()) {
            return sourceBefore.isPresent() ? source.offset() < sourceBefore.getAsLong() : mayBeCopied;
        }
        if (wanted.offset() == here.offset()) {
            return mayBeCopied
                    && (!wanted.metadata().equals(here.metadata()) || nowMillis - here.commitTime() > REFRESH_MILLIS);
        }
        return wanted.offset() > here.offset();
    }
}
