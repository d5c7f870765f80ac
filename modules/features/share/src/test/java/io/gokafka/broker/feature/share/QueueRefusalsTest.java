package io.gokafka.broker.feature.share;

import static io.gokafka.api.request.AcknowledgeType.ACCEPT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.Acknowledgement;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.PartitionAcknowledgements;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.ShareAcknowledge;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.api.request.ShareState.Stage;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.common.request.WriteShareStates;
import io.gokafka.common.request.WriteShareStates.Write;
import io.gokafka.tck.consensus.Await;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Requests without rights, and requests that make no sense. */
final class QueueRefusalsTest extends QueueFixture {
    @Test
    void eachRequestOfASessionNeedsTheRightToReadItsTopics() {
        produce("a", "b");
        ann.receive(1);
        RequestContext withoutRights = RequestContext.LOCAL.with(() -> "ann");
        ShareFetch fetch =
                new ShareFetch(GROUP, "ann", 1, List.of(), List.of(), LONG, 1, 1, ShareFetch.AcquireMode.RECORD_LIMIT);
        ShareFetch.PartitionResult fetched = Await.result(world.router.submit(fetch, withoutRights))
                .partitions()
                .getFirst();
        assertEquals(Optional.of(ErrorCode.TOPIC_DENIED), fetched.failure().map(Failure::code));
        assertEquals(0, fetched.records().size());

        SharedPartition byId = new SharedPartition(
                world.metadata.image().topic(TOPIC).orElseThrow().id(), 0);
        ShareAcknowledge accept = new ShareAcknowledge(
                GROUP,
                "ann",
                2,
                List.of(new PartitionAcknowledgements(byId, List.of(new Acknowledgement(0, 0, List.of(ACCEPT))))));
        assertEquals(
                Optional.of(ErrorCode.TOPIC_DENIED),
                Await.result(world.router.submit(accept, withoutRights))
                        .partitions()
                        .getFirst()
                        .failure()
                        .map(Failure::code));
        assertEquals(1, stats().inFlight());
    }

    @Test
    void badRequestsAreRefused() {
        List<PartitionAcknowledgements> acknowledged =
                List.of(new PartitionAcknowledgements(PARTITION, List.of(new Acknowledgement(0, 0, List.of(ACCEPT)))));
        ShareFetch.AcquireMode mode = ShareFetch.AcquireMode.RECORD_LIMIT;
        assertRefused(
                ErrorCode.INVALID_REQUEST, new ShareFetch(GROUP, "ann", 0, acknowledged, List.of(), LONG, 1, 1, mode));
        assertRefused(ErrorCode.INVALID_REQUEST, new ShareFetch(GROUP, "", 0, List.of(), List.of(), LONG, 1, 1, mode));
        assertRefused(
                ErrorCode.INVALID_REQUEST, new ShareFetch(GROUP, "ann", 0, List.of(), List.of(), LONG, 1, -1, mode));
        assertRefused(ErrorCode.INVALID_GROUP, new ShareFetch("", "ann", 0, List.of(), List.of(), LONG, 1, 1, mode));
        assertRefused(ErrorCode.INVALID_SHARE_SESSION_EPOCH, new ShareAcknowledge(GROUP, "ann", 0, acknowledged));
        Write backwards = new Write(Moments.KEY, 1, 1, List.of(new Range(5, 4, Stage.FINISHED, 0, 0)), 0, 0, 0, 0);
        assertRefused(ErrorCode.INVALID_REQUEST, new WriteShareStates(List.of(backwards)));
        ShareFetch.Result unknown = Await.result(new Member("cy", new SharedPartition("none", 0)).fetch(1, LONG));
        assertEquals(
                Optional.of(ErrorCode.UNKNOWN_TOPIC),
                unknown.partitions().getFirst().failure().map(Failure::code));
    }
}
