package io.gokafka.consensus.jgroups.library;

import io.gokafka.raft.RaftSettings;
import io.gokafka.raft.replica.AnswerTimes;
import io.gokafka.raft.rules.Quorum;
import java.time.Duration;
import java.util.Collection;

/**
 * Decides which followers get their entries later, and many at once. A commit needs only a majority, so only the followers with the shortest
 * {@link AnswerTimes} get each message of the library at once. The other followers get one message in each {@link AnswerTimes#SPARE_PERIOD}.
 *
 * <p><b>Threading.</b> For the holder of the group's lock.
 */
final class SpareFeeds {
    private static final long PERIOD_NANOS = AnswerTimes.SPARE_PERIOD.toNanos();

    private final Group group;
    private final Collection<Feed> feeds;
    private final AnswerTimes times;
    private final long mostBytes;
    private boolean isTimed;

    /** @param feeds a live view */
    SpareFeeds(Group group, Collection<Feed> feeds) {
        this.group = group;
        this.feeds = feeds;
        times = group.shared().answerTimes();
        RaftSettings settings = group.shared().settings();
        mostBytes = Math.min(AnswerTimes.SPARE_BYTES, Math.min(settings.window() / 2, settings.maxMessage()));
    }

    /** Whether a follower's gathered entries may wait, together with further bytes. If so, the entries are sent at the end of the period. */
    boolean holds(Feed feed, long furtherBytes) {
        boolean holds = feed.gatheredBytes() + furtherBytes < mostBytes
                && !group.spec().promptCommits()
                && !group.plans().holdsProposals()
                && !group.listener().waitsForMoreThanMajority()
                && isSpare(feed);
        if (holds && !isTimed) {
            isTimed = true;
            Duration rest = Duration.ofNanos(PERIOD_NANOS - Math.floorMod(group.now(), PERIOD_NANOS));
            group.threads().after(rest, this::endPeriod);
        }
        return holds;
    }

    private boolean isSpare(Feed feed) {
        int preferred = 1; // the library always counts its leader
        for (Feed other : feeds) {
            if (times.prefers(other.replica, feed.replica, group.self()) && keepsUp(other)) {
                preferred++;
            }
        }
        return feed.isVoter && feed.counts && preferred >= Quorum.size(group.voters());
    }

    private static boolean keepsUp(Feed feed) {
        return feed.isVoter && feed.counts && feed.isAtEnd() && feed.unansweredNanos() < PERIOD_NANOS;
    }

    private void endPeriod() {
        isTimed = false;
        for (Feed feed : feeds) {
            long unanswered = feed.unansweredNanos();
            if (unanswered > times.of(feed.replica)) {
                times.add(feed.replica, unanswered); // a broker that has stalled gives no other sample
            }
            feed.sendGathered();
        }
    }
}
