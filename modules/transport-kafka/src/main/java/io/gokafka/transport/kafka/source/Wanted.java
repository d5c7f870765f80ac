package io.gokafka.transport.kafka.source;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.source.Fetched;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceLogs;
import io.gokafka.api.source.SourceReader;
import io.gokafka.api.source.SourceTopics;
import java.util.Optional;
import java.util.UUID;

/**
 * A partition in a fetch, and the rules that say whether the source's log continues the copy.
 *
 * @param isChecked whether this leader has confirmed the position already, in this epoch
 */
record Wanted(TopicPartition partition, SourceReader.Position position, Layout.Route route, boolean isChecked) {
    boolean needsEpochCheck() {
        return !isChecked && position.lastEpoch() != SourceLogs.NO_EPOCH;
    }

    /** Whether a topic with this id is not the topic that was copied. */
    boolean isOfOtherTopicThan(UUID id) {
        return !position.topicId().equals(SourceTopics.NO_ID)
                && !id.equals(SourceTopics.NO_ID)
                && !id.equals(position.topicId());
    }

    /** Why the fetch must not go on, given the leader's end of the last copied epoch; empty when it may. */
    Optional<Fetched> judge(SourceLogs.EpochEnd known) {
        if (route.leaderEpoch() != SourceLogs.NO_EPOCH && route.leaderEpoch() < position.lastEpoch()) {
            // A leader that was replaced without knowing it proves no loss.
            return Optional.of(new Fetched.Failed(new SourceException.NoAnswer("the source's leader of " + partition
                    + " is in epoch " + route.leaderEpoch() + ", but the copy has records of epoch "
                    + position.lastEpoch()
                    + ". If that lasts, the source's topic was created again or restored from a backup")));
        }
        if (known.endOffset() < 0) {
            return Optional.of(new Fetched.Failed(new SourceException.NoAnswer("the source's leader of " + partition
                    + " does not know where epoch " + position.lastEpoch() + " ends")));
        }
        // A log without the epoch has other records at the copy's last offsets, even when that log is longer.
        return known.epoch() != position.lastEpoch() || known.endOffset() < position.offset()
                ? Optional.of(new Fetched.Diverged(Math.min(known.endOffset(), position.offset())))
                : Optional.empty();
    }

    /** What an offset out of range means, given the partition's bounds afterwards. */
    Fetched outOfRange(long start, long end) {
        if (position.offset() < start) {
            return new Fetched.BeforeStart(start);
        }
        return position.offset() > end
                ? new Fetched.Diverged(end)
                : new Fetched.Failed(
                        new SourceException.NoAnswer("the bounds of " + partition + " are changing at the source"));
    }
}
