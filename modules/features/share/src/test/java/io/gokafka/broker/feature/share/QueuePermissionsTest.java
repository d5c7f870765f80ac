package io.gokafka.broker.feature.share;

import static io.gokafka.broker.lifecycle.WholeBrokers.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.Job;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SettleJobs;
import io.gokafka.api.request.Settlement;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.broker.request.Kernel;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What users with few permissions can do with the queue {@code q} on the topic {@code orders}. */
final class QueuePermissionsTest {
    @Test
    void onlyReadersOfTheTopicWorkAndOnlyItsAdministratorsHoldItsRetention(@TempDir Path folder) {
        try (WholeBrokers broker = new WholeBrokers(folder).startCluster(1, "security=allowed")) {
            broker.call(new CreateTopic("orders", 1, 1, Map.of(), false));
            broker.call(new AlterAcls(
                    List.of(
                            Acl.allow("reader", Operation.ALL, ResourceType.GROUP, "q"),
                            Acl.allow("reader", Operation.READ, ResourceType.TOPIC, "orders"),
                            Acl.allow("owner", Operation.ALL, ResourceType.GROUP, "q"),
                            Acl.allow("owner", Operation.ALL, ResourceType.TOPIC, "orders"),
                            Acl.allow("stranger", Operation.READ, ResourceType.GROUP, "q")),
                    List.of()));
            Kernel kernel = broker.context().kernel();
            ListedTopics held =
                    new ListedTopics(kernel.metadata()::image, kernel.security().authorizer());
            AlterGroupConfig list =
                    new AlterGroupConfig("q", List.of(QueueFixture.set("share.queue.topics", "orders")), false, false);

            broker.callAs("reader", list);
            assertEquals(Map.of(), held.groupsByTopic());
            broker.callAs("owner", list);
            assertEquals(Map.of("orders", Set.of("q")), held.groupsByTopic());

            Await.until("the queue exists", () -> {
                try {
                    broker.call(new FindCoordinator("q"));
                    return broker.call(new AlterShareOffsets("q", Map.of(new TopicPartition("orders", 0), 0L)))
                            .failures()
                            .isEmpty();
                } catch (RequestException e) {
                    return false; // the coordinators are still starting
                }
            });
            broker.call(
                    new Produce("orders", Optional.empty(), 0, Acks.ALL, TestBatches.plain("a"), QueueFixture.LONG));
            ReceiveJobs receive = new ReceiveJobs("q", 1, QueueFixture.LONG, Duration.ZERO, List.of());
            assertRefused(ErrorCode.GROUP_DENIED, "", () -> broker.callAs("nobody", receive));
            assertRefused(ErrorCode.TOPIC_DENIED, "", () -> broker.callAs("stranger", receive));
            Job job = broker.callAs("reader", receive).jobs().getFirst();
            SettleJobs accept = new SettleJobs("q", List.of(Settlement.of(job, Settlement.Outcome.ACCEPT)));
            assertEquals(
                    ErrorCode.TOPIC_DENIED,
                    broker.callAs("stranger", accept)
                            .failures()
                            .getFirst()
                            .failure()
                            .code());
            assertEquals(List.of(), broker.callAs("reader", accept).failures());
        }
    }
}
