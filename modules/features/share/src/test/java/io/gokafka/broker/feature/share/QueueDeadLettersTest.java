package io.gokafka.broker.feature.share;

import static io.gokafka.api.request.AcknowledgeType.REJECT;
import static io.gokafka.api.request.AcknowledgeType.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Job;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.SettleJobs;
import io.gokafka.api.request.Settlement;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.feature.contract.ShareSettings;
import io.gokafka.broker.thread.Worker;
import io.gokafka.common.request.ListShareStates;
import io.gokafka.tck.consensus.Await;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The way of dead records to the dead-letter topic. */
final class QueueDeadLettersTest extends QueueFixture {
    private static final String DEAD = "dlq.jobs";

    @Test
    void deadLettersWaitForTheirTopicAndForANewLeaderWithoutMembers() {
        createDeadLetterTopic(Map.of());
        configure("share.delivery.count.limit", "2");
        ask(new AlterTopicConfig(DEAD, List.of(set(ShareSettings.TAKES_DEAD_LETTERS, "false")), false, false));
        world.produce(TOPIC, 0, TestBatches.keyed(1000, "k=rejected", "l=exhausted"));
        ann.receive(2);
        ann.acknowledge(0, REJECT, RELEASE);
        ann.receive(1);
        ann.acknowledge(1, RELEASE);
        assertEquals(2, stats().deadPending());
        assertEquals(0, stats().startOffset());

        changeLeader();
        ask(new AlterTopicConfig(DEAD, List.of(set(ShareSettings.TAKES_DEAD_LETTERS, "true")), false, false));
        Await.until("the records are finished", () -> {
            jobs.forEach(Worker::wake);
            return ask(new ListShareStates(GROUP)).states().getFirst().startOffset() == 2;
        });
        assertEquals(
                List.of(
                        "k=rejected [jobs, 0, 0, workers, 1, Offset rejected by client.]",
                        "l=exhausted [jobs, 0, 1, workers, 2, Offset delivery count exceeded the threshold.]"),
                deadLetters().stream().distinct().toList());
    }

    @Test
    void aWorkersReasonWaitsWithItsDeadLetter() {
        createDeadLetterTopic(Map.of());
        configure("share.queue.topics", TOPIC);
        ask(new AlterTopicConfig(DEAD, List.of(set(ShareSettings.TAKES_DEAD_LETTERS, "false")), false, false));
        produce("a");
        Job job = ask(new ReceiveJobs(GROUP, 1, LONG, Duration.ZERO, List.of()))
                .jobs()
                .getFirst();
        String end = "e".repeat(Settlement.MAX_REASON);
        ask(new SettleJobs(GROUP, List.of(new Settlement(job.receipt(), Settlement.Outcome.REJECT, "start" + end))));

        changeLeader();
        ask(new AlterTopicConfig(DEAD, List.of(set(ShareSettings.TAKES_DEAD_LETTERS, "true")), false, false));
        Await.until("the record is finished", () -> stats().startOffset() == 1);
        assertEquals(List.of("null=a [jobs, 0, 0, workers, 1, " + end + "]"), deadLetters());
    }

    @Test
    void aDeadLetterThatIsTooLargeForItsTopicLosesOnlyItsCopy() {
        createDeadLetterTopic(Map.of("max.message.bytes", "1024"));
        produce("small", "x".repeat(2000), "last");
        ann.receive(3);
        ann.acknowledge(0, REJECT, REJECT, REJECT);
        Await.until("the records are finished", () -> stats().startOffset() == 3);
        assertEquals(
                List.of(
                        "null=small [jobs, 0, 0, workers, 1, Offset rejected by client.]",
                        "null=null [jobs, 0, 1, workers, 1, Offset rejected by client., too large]",
                        "null=last [jobs, 0, 2, workers, 1, Offset rejected by client.]"),
                deadLetters());
    }

    @Test
    void aTopicIntoWhichNoDeadLetterFitsIsRefused() {
        for (Map<String, String> unfit : List.of(
                Map.of("max.message.bytes", "200"),
                Map.of("cleanup.policy", "compact", "confluent.value.schema.validation", "true"))) {
            Map<String, String> configs = new HashMap<>(unfit);
            configs.put(ShareSettings.TAKES_DEAD_LETTERS, "true");
            assertRefused(ErrorCode.INVALID_CONFIG, new CreateTopic(DEAD, 1, 1, configs, false));
        }
    }

    private void createDeadLetterTopic(Map<String, String> more) {
        Map<String, String> configs = new HashMap<>(more);
        configs.put(ShareSettings.TAKES_DEAD_LETTERS, "true");
        ask(new CreateTopic(DEAD, 1, 1, configs, false));
        configure("errors.deadletterqueue.topic.name", DEAD);
        configure("errors.deadletterqueue.copy.record.enable", "true");
    }

    private List<String> deadLetters() {
        List<String> found = new ArrayList<>();
        try (Fetch.Result result =
                ask(new Fetch(List.of(new Fetch.Partition(DEAD, 0, 0, 1 << 20)), 1, 1 << 20, LONG, false))) {
            for (RecordBatch batch :
                    RecordBatches.in(result.partitions().getFirst().records().toBuffer())) {
                batch.records()
                        .forEach(record -> found.add(record.keyText() + "=" + record.valueText() + " "
                                + record.headers().stream()
                                        .filter(header -> !header.key().matches(".*(topic.id|timestamp)"))
                                        .map(header -> new String(
                                                Objects.requireNonNull(header.value()), StandardCharsets.UTF_8))
                                        .toList()));
            }
        }
        return found;
    }
}
