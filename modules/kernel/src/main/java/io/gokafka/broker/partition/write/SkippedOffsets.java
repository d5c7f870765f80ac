package io.gokafka.broker.partition.write;

import io.gokafka.api.consensus.Role;
import io.gokafka.api.record.Hole;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.partition.replica.Replica;
import java.time.Duration;

/**
 * Keeps new records from reusing the offsets of a topic that a restore has replaced. The restore itself writes the gap in the backup's
 * partitions, but a partition that is added later starts empty, so its leader writes the gap before the first record.
 *
 * <p>Threading: thread-safe.
 */
final class SkippedOffsets {
    private final Replica replica;
    private final PartitionServices services;
    private volatile long end;

    SkippedOffsets(Replica replica, PartitionServices services) {
        this.replica = replica;
        this.services = services;
    }

    void skipBelow(long offset) {
        end = offset;
    }

    /**
     * Returns once the gap is committed, so that no change of leader can put a record into it; cheap from then on.
     *
     * @throws RequestException {@code NO_LEADER}, which clients retry, if that does not happen in time
     */
    void awaitWritten(Duration timeout) {
        if (end > 0 && replica.highWatermark().offset() < end && !write(timeout)) {
            throw new RequestException(
                    ErrorCode.NO_LEADER, "the partition has no leader that is ready for records; try again");
        }
    }

    /** If several producers get here at once, only one proposal for each offset succeeds. */
    private boolean write(Duration timeout) {
        if (!(replica.role() instanceof Role.Leader leader)) {
            return false;
        }
        for (long at = replica.log().bounds().endOffset(); at < end; at += Hole.MAX) {
            var _ = replica.proposeAt(Hole.of(1, at, Math.min(Hole.MAX, end - at), 0), leader.term(), at);
        }
        return CommitWait.start(replica, leader.term(), end, timeout, services.background())
                .join();
    }
}
