package io.gokafka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.Acknowledgement;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.DescribeShareOffsets;
import io.gokafka.api.request.GroupState;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.ListConfiguredGroups;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.ShareAcknowledge;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.cli.io.Output;
import io.gokafka.cli.io.Terminal;
import io.gokafka.tck.consensus.Await;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class QueueCommandsTest {
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);
    private static final Duration LOCK = Duration.ofSeconds(30);

    private final FakeCluster cluster = new FakeCluster()
            .withTopic("jobs", 1)
            .answering(AlterShareOffsets.class, _ -> new AlterShareOffsets.Result(Map.of()));
    private final Shell shell = new Shell(cluster);

    private void shareGroup(QueueFigures... stats) {
        cluster.answering(
                        DescribeGroup.class,
                        request -> new DescribeGroup.Result(
                                request.group(), GroupState.EMPTY, 1, List.of(), GroupType.SHARE, "share", "simple"))
                .answering(DescribeShareOffsets.class, _ -> new DescribeShareOffsets.Result(List.of(stats), Map.of()));
    }

    @Test
    void describeShowsTheFiguresAndADashForWhatIsUnknown() {
        shareGroup(
                new QueueFigures("w", "jobs", 0, 10, 1, 7, 2, 3, 4, 1, -1, -1, -1, -1, false, Optional.empty()),
                new QueueFigures("w", "jobs", 1, 20, 1, -1, -1, 0, 0, 0, -1, -1, -1, -1, false, Optional.empty()));
        String out = shell.run("groups", "describe", "w").out().replaceAll(" +", " ");
        assertTrue(out.contains("jobs 0 10 4 2 3 4 0s\njobs 1 20 - - 0 0 -\n"), out);
        assertTrue(out.contains("1 record pending"), out);
        String json = shell.run("groups", "describe", "w", "--output", "json").out();
        assertTrue(json.contains("\"waiting\":null,\"inFlight\":null,\"retried\":3,\"dead\":4"), json);
    }

    @Test
    void alterWarnsOfADeadLetterTopicWithoutThePrefix() {
        cluster.answering(AlterGroupConfig.class, _ -> new AlterGroupConfig.Result());
        String setting = "errors.deadletterqueue.topic.name=";
        Shell.Result result = shell.run("groups", "alter", "w", "--config", setting + "dead");
        assertEquals(0, result.code(), result.err());
        assertTrue(result.err().contains("warning: dead-letter topic 'dead' does not start with 'dlq.'"), result.err());
        assertEquals(
                "",
                shell.run("groups", "alter", "w", "--config", setting + "dlq.w").err());
        assertEquals("", shell.run("groups", "alter", "w", "--config", setting).err());
    }

    @Test
    void morePartitionsWarnOnlyForTheTopicOfAnOrderedQueue() {
        shareGroup(new QueueFigures("w", "jobs", 0, 10, 1, 0, 0, 0, 0, 0, -1, -1, -1, -1, false, Optional.empty()));
        var ordered = new DescribeConfig.Entry(
                "share.ordering.mode",
                Optional.of("key"),
                DescribeConfig.Source.GROUP,
                DescribeConfig.Type.STRING,
                false,
                "");
        cluster.withTopic("other", 1)
                .answering(CreatePartitions.class, _ -> new CreatePartitions.Result())
                .answering(ListConfiguredGroups.class, _ -> new ListConfiguredGroups.Result(List.of("plain", "w")))
                .answering(
                        DescribeConfig.class,
                        request -> new DescribeConfig.Result(
                                request.resource().equals(new DescribeConfig.Resource.Group("w"))
                                        ? List.of(ordered)
                                        : List.of()));

        String warning =
                shell.run("topics", "alter", "jobs", "--partitions", "2").err();

        assertTrue(warning.matches("warning: queue w is ordered by key.*\n"), warning);
        assertEquals(
                "", shell.run("topics", "alter", "other", "--partitions", "2").err());
    }

    @Test
    void resetMovesAShareGroupByItsOwnRequest() {
        shareGroup(new QueueFigures("w", "jobs", 0, 10, 1, 0, 0, 0, 0, 0, -1, -1, -1, -1, false, Optional.empty()));
        Shell.Result result = shell.run("groups", "reset", "w", "--topic", "jobs", "--to", "beginning");
        assertEquals(0, result.code(), result.err());
        assertEquals(List.of(new AlterShareOffsets("w", Map.of(JOBS, 0L))), cluster.asked(AlterShareOffsets.class));
        assertEquals(List.of(), cluster.asked(CommitOffsets.class));
    }

    @Test
    void consumeBeginsANewQueueAtTheBeginningAndAcknowledgesWhatItPrints() {
        shareGroup();
        cluster.answering(
                        ShareGroupHeartbeat.class,
                        _ -> new ShareGroupHeartbeat.Result(1, LOCK, Optional.of(List.of(JOBS))))
                .answering(ShareFetch.class, _ -> oneRecord())
                .answering(ShareAcknowledge.class, QueueCommandsTest::confirmed);
        Shell.Result result =
                shell.run("consume", "--topic", "jobs", "--queue", "w", "--ack", "reject", "--max-messages", "1");
        assertEquals("job\n", result.out(), result.err());
        assertEquals(List.of(new AlterShareOffsets("w", Map.of(JOBS, 0L))), cluster.asked(AlterShareOffsets.class));
        assertEquals(1, cluster.asked(ShareFetch.class).getFirst().maxRecords());
        assertEquals(
                List.of(new Acknowledgement(0, 0, List.of(AcknowledgeType.REJECT))),
                cluster.asked(ShareAcknowledge.class)
                        .getFirst()
                        .partitions()
                        .getFirst()
                        .acknowledgements());
        assertEquals(
                ShareGroupHeartbeat.LEAVE,
                cluster.asked(ShareGroupHeartbeat.class).getLast().memberEpoch());
    }

    @Test
    void consumeWaitsForARecordThatIsOnItsWayToIt() {
        AtomicBoolean isDue = new AtomicBoolean();
        AtomicBoolean isAcquired = new AtomicBoolean();
        AtomicBoolean isAccepted = new AtomicBoolean();
        shareGroup();
        cluster.answering(
                        ShareGroupHeartbeat.class,
                        _ -> new ShareGroupHeartbeat.Result(1, LOCK, Optional.of(List.of(JOBS))))
                .answering(ShareFetch.class, _ -> {
                    isAcquired.set(true);
                    // The record arrives only after the command has seen that none is waiting.
                    return isDue.getAndSet(false) ? oneRecord() : new ShareFetch.Result(LOCK, List.of());
                })
                .answering(DescribeShareOffsets.class, _ -> {
                    long lag = isAccepted.get() ? 0 : 1;
                    long inFlight = isAcquired.get() ? lag : 0;
                    isDue.set(inFlight > 0);
                    return new DescribeShareOffsets.Result(
                            List.of(new QueueFigures(
                                    "w",
                                    "jobs",
                                    0,
                                    0,
                                    1,
                                    lag,
                                    inFlight,
                                    0,
                                    0,
                                    0,
                                    -1,
                                    -1,
                                    -1,
                                    -1,
                                    false,
                                    Optional.empty())),
                            Map.of());
                })
                .answering(ShareAcknowledge.class, request -> {
                    isAccepted.compareAndSet(false, !request.partitions().isEmpty());
                    return confirmed(request);
                });
        Shell.Result result = shell.run("consume", "--topic", "jobs", "--queue", "w");
        assertEquals("job\n", result.out(), result.err());
    }

    @Test
    @Timeout(30)
    void consumeRenewsItsLocksWhileItsReaderIsBusy() {
        Duration lock = Duration.ofSeconds(2);
        CountDownLatch renewals = new CountDownLatch(2);
        shareGroup();
        cluster.answering(
                        ShareGroupHeartbeat.class,
                        _ -> new ShareGroupHeartbeat.Result(1, LOCK, Optional.of(List.of(JOBS))))
                .answering(
                        ShareFetch.class,
                        _ -> new ShareFetch.Result(lock, oneRecord().partitions()))
                .answering(ShareAcknowledge.class, request -> {
                    renewals.countDown();
                    return new ShareAcknowledge.Result(lock, confirmed(request).partitions());
                });
        OutputStream fullPipe = new OutputStream() {
            @Override
            public void write(int octet) {
                Await.until("the lock has been renewed twice", () -> renewals.getCount() == 0);
            }
        };
        Terminal terminal = new Terminal(
                InputStream.nullInputStream(), Terminal.Source.NOTHING, new Output(fullPipe), System.err, Map.of());
        assertEquals(
                0,
                Main.run(() -> List.of("consume", "jobs", "--queue", "w", "--max-messages", "1"), terminal, cluster));
        List<AcknowledgeType> sent = cluster.asked(ShareAcknowledge.class).stream()
                .flatMap(request -> request.partitions().stream())
                .map(partition ->
                        partition.acknowledgements().getFirst().types().getFirst())
                .distinct()
                .toList();
        assertEquals(List.of(AcknowledgeType.RENEW, AcknowledgeType.ACCEPT), sent);
    }

    private static ShareAcknowledge.Result confirmed(ShareAcknowledge request) {
        return new ShareAcknowledge.Result(
                LOCK,
                request.partitions().stream()
                        .map(each -> new ShareAcknowledge.PartitionResult(each.partition(), Optional.empty()))
                        .toList());
    }

    private static ShareFetch.Result oneRecord() {
        RecordBatchBuilder builder = new RecordBatchBuilder(64);
        builder.append(1, null, "job".getBytes(StandardCharsets.UTF_8), List.of());
        return new ShareFetch.Result(
                LOCK,
                List.of(new ShareFetch.PartitionResult(
                        new SharedPartition("jobs", 0),
                        Optional.empty(),
                        Optional.empty(),
                        LogSlice.of(builder.build().buffer()),
                        List.of(new ShareFetch.Acquired(0, 0, 1)))));
    }

    @Test
    void flagsThatAQueueCannotFollowAreRefusedBeforeAnythingIsAsked() {
        for (String flags : List.of(
                "--queue w --group g",
                "--queue w --partition 0",
                "--queue w --isolation read_committed",
                "--queue w --from 7",
                "--queue w --search a",
                "--ack reject")) {
            Shell.Result result = Shell.alone().run(("consume --topic jobs " + flags).split(" ", -1));
            assertEquals(2, result.code(), flags);
            assertTrue(result.err().contains("--queue"), result.err());
        }
    }
}
