package io.gokafka.broker.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.EntryPosition;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.peer.MetadataLeader;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Reports how far each broker has replicated the metadata log, as seen by the metadata leader. It is queried as the latest offset of the
 * topic {@code __cluster}: partition 0 returns the high watermark, and partition N the log end offset of broker number N. Reusing
 * ListOffsets avoids a new inter-broker request.
 */
final class MetadataLogEnds {
    static final String TOPIC = LogId.CLUSTER.value();

    private static final long NO_TIME = -1;
    private static final int COMMITTED = 0;
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final ClusterMetadata metadata;
    private final MetadataLeader leader;

    MetadataLogEnds(ClusterMetadata metadata, MetadataLeader leader) {
        this.metadata = metadata;
        this.leader = leader;
    }

    /** Returns the requested offset and the leader's term, forwarding the request to the metadata leader if necessary. */
    ListOffsets.Result answer(ListOffsets request, RequestContext context) throws InterruptedException {
        return leader.apply(request, () -> confirmed(request.partition()), context, TIMEOUT);
    }

    /** An offset that covers every change committed before this call. Waits for a leader if there is none. */
    long committed(Duration timeout) throws InterruptedException {
        ListOffsets request = new ListOffsets(TOPIC, COMMITTED, new ListOffsets.Query.Latest());
        return leader.applyRepeatable(request, () -> confirmed(COMMITTED), timeout)
                .offset();
    }

    /** Confirms leadership before reading the high watermark, because a deposed leader would miss its successor's commits. */
    private CompletableFuture<ListOffsets.Result> confirmed(int number) {
        return number == COMMITTED
                ? metadata.confirmedIndex().thenApply(_ -> here(number))
                : CompletableFuture.completedFuture(here(number));
    }

    private ListOffsets.Result here(int number) {
        Replica replica = metadata.replica();
        GroupStatus status = replica.status()
                .filter(GroupStatus::isLeader)
                .orElseThrow(() ->
                        new RequestException(ErrorCode.NOT_LEADER, "this broker is no longer the metadata leader"));
        long offset = number == COMMITTED ? status.highWatermark() : end(replica, status, broker(number));
        return new ListOffsets.Result(offset, NO_TIME, status.role().term());
    }

    private BrokerId broker(int number) {
        return metadata.image().brokers().stream()
                .filter(broker -> broker.number() == number)
                .map(BrokerRegistered::id)
                .findFirst()
                .orElseThrow(
                        () -> new RequestException(ErrorCode.UNKNOWN_BROKER, "broker " + number + " does not exist"));
    }

    private static long end(Replica replica, GroupStatus status, BrokerId broker) {
        if (replica.role().leader().filter(broker::equals).isPresent()) {
            return replica.log().bounds().endOffset();
        }
        long match = status.matchIndex().getOrDefault(broker, 0L);
        return replica.log()
                .entryAtIndex(match)
                .map(EntryPosition::nextOffset)
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNAVAILABLE, "the metadata log position of broker '" + broker + "' is unknown"));
    }
}
