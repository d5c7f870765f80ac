package io.gokafka.broker.feature.tiering;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.ListOffsets.Query;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
final class TieredQueueTest extends TieringFixture {
    @Test
    void expiredJobsLeaveTheDiskButStayInTheStoreUntilTheyAreFinished() throws IOException {
        start("one");
        create(TIERED);
        cluster().retry(new FindCoordinator("workers"));
        cluster().retry(new AlterShareOffsets("workers", Map.of(new TopicPartition(TOPIC, 0), 15L)));
        cluster()
                .retry(new AlterGroupConfig(
                        "workers", alter("share.queue.topics=" + TOPIC).changes(), false, false));
        tier(10);
        tier(10);

        cluster().ask(alter("retention.ms=1000"));
        Await.until("the finished jobs are deleted", () -> offset(new Query.Earliest()) > 0);
        tier(10);
        assertEquals(15, offset(new Query.Earliest()));
        assertReads(TOPIC, 15, 30);
    }
}
