package io.gokafka.simulation.cluster;

import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.CreateLink;
import io.gokafka.api.request.DescribeLinks;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.PromoteTopics;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SourceContact;
import io.gokafka.api.source.SourceSettings;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.world.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One run of a link: a topic is copied and promoted under faults. The copy must have the source's batches at the
 * source's offsets, no open transaction, no memory of the source's producers, and the source's groups. One run in three
 * promotes by force while the source is still written to. Must be loaded by a
 * {@link io.gokafka.simulation.loader.SimulationLoader}.
 *
 * <p>The seed fills the source with transactions, gaps of more than 2³¹ offsets, elections and outages. A consumer
 * group and a queue of the source go forward, go back, and are deleted. The promoted topic must take a new producer
 * that has a copied producer's id.
 */
public final class LinkRun extends BrokersRun {
    private static final String LINK = "old";
    private static final int MAX_CHANGES = 300;
    private static final int READ_BYTES = 1 << 20;

    private long copiedBatches;
    private final Map<TopicPartition, Long> ends = new HashMap<>();
    private boolean isSourceWritten;

    /** For the class loader. */
    public LinkRun() {}

    @Override
    Scenario scenario(Scheduler chance) {
        Scenario drawn = Scenario.of(chance);
        return drawn.with(drawn.brokers(), Map.of("share-topic-partitions", "2", "link-sync-interval", "500ms"));
    }

    @Override
    Plan plan(Cluster cluster) {
        copiedBatches = 0;
        return new Plan(() -> script(cluster, new Operator(cluster)), () -> copiedBatches);
    }

    private void script(Cluster cluster, Operator operator) throws InterruptedException {
        cluster.source().create();
        awaitEnd("the link is not created", cluster.operator().start("founding", () -> createLink(cluster, operator)));
        await(() -> unlessIn(DescribeLinks.State.COPYING, operator));
        isSourceWritten = true;
        Thread writer = cluster.operator().start("source", () -> writeSource(cluster));
        Faults faults = new Faults(cluster, operator);
        faults.make(6);

        boolean isForced = cluster.chance().below(3) == 0;
        if (!isForced) {
            isSourceWritten = false;
            writer.join();
            cluster.source().comeToRest();
        }
        PromoteTopics promote = new PromoteTopics(
                LINK, List.of("*"), isForced ? PromoteTopics.Mode.FORCE : PromoteTopics.Mode.WHEN_CAUGHT_UP);
        Thread promoting =
                cluster.operator().start("promotion", () -> operator.insist(promote, ErrorCode.INVALID_REQUEST));
        faults.make(4);
        await(() -> faults.areOver() ? Optional.empty() : Optional.of("a fault does not end"));
        awaitEnd("the promotion is not accepted", promoting);
        await(() -> unlessIn(DescribeLinks.State.PROMOTED, operator));
        isSourceWritten = false;

        for (TopicPartition partition : SimulatedSource.PARTITIONS) {
            await(() -> check(cluster, operator, partition, isForced));
            await(() ->
                    cluster.source().groups().check(operator, partition, ends.getOrDefault(partition, 0L), isForced));
        }
        if (!isForced) {
            await(() -> cluster.source().groups().settingsDiffer(operator));
        }
        awaitEqualReplicas(cluster);
    }

    private static void createLink(Cluster cluster, Operator operator) throws InterruptedException {
        addBrokers(cluster, operator);
        SourceContact source = new SourceContact(
                List.of(new HostPort("127.0.0.1", 1)), Map.of(SourceSettings.PLUGIN, SimulatedPlugins.NAME));
        LinkScope scope = new LinkScope(List.of("*"), List.of(), List.of("*"), false, false, 3, false, false);
        long bytesPerSecond = cluster.any(List.of(0L, 0L, 5_000L));
        operator.insist(new CreateLink(LINK, source, scope, bytesPerSecond), ErrorCode.LINK_EXISTS);
    }

    private void writeSource(Cluster cluster) throws InterruptedException {
        for (int i = 0; i < MAX_CHANGES && isSourceWritten; i++) {
            cluster.source().step();
            Thread.sleep(Duration.ofMillis(cluster.chance().between(0, 100)));
        }
    }

    private static Optional<String> unlessIn(DescribeLinks.State state, Operator operator) throws InterruptedException {
        try {
            List<DescribeLinks.Topic> topics = operator.ask(new DescribeLinks(Optional.of(LINK))).links().stream()
                    .flatMap(link -> link.topics().stream())
                    .toList();
            return topics.size() == 1 && topics.getFirst().state() == state
                    ? Optional.empty()
                    : Optional.of("the topic is not " + state + ": " + topics);
        } catch (RequestException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Returns why the partition could not be checked yet. */
    private Optional<String> check(Cluster cluster, Operator operator, TopicPartition partition, boolean isForced)
            throws InterruptedException {
        try {
            Produce first = new Produce(
                    partition.topic(),
                    partition.partition(),
                    Acks.ALL,
                    SimulatedSource.firstBatchOfProducer(),
                    Duration.ofSeconds(5));
            long produced = operator.ask(first).baseOffset();
            List<RecordBatch> here = readAll(operator, partition);
            if (here.isEmpty()
                    || here.getLast().baseOffset() != produced
                    || here.getLast().producerId() != SimulatedSource.FIRST_PRODUCER) {
                throw new Violation(
                        partition + " has taken a new producer's batch for a repetition of offset " + produced);
            }
            ends.put(partition, produced);
            compare(
                    partition,
                    here.subList(0, here.size() - 1),
                    cluster.source().batches(partition),
                    isForced);
            return Optional.empty();
        } catch (RequestException e) {
            return Optional.of(partition + " does not serve: " + e.getMessage());
        }
    }

    /** The batches with records, as a reader of committed records gets them. */
    private static List<RecordBatch> readAll(Operator operator, TopicPartition partition) throws InterruptedException {
        List<RecordBatch> batches = new ArrayList<>();
        long offset = operator.ask(
                        new ListOffsets(partition.topic(), partition.partition(), new ListOffsets.Query.Earliest()))
                .offset();
        while (true) {
            List<Fetch.Partition> wanted =
                    List.of(new Fetch.Partition(partition.topic(), partition.partition(), offset, READ_BYTES));
            try (Fetch.Result answer =
                    operator.ask(new Fetch(wanted, 0, READ_BYTES, Duration.ZERO, false, Isolation.READ_COMMITTED))) {
                Fetch.PartitionResult page = answer.partitions().getFirst();
                if (page.failure().isPresent() && page.failure().get().code() == ErrorCode.NOT_LEADER) {
                    continue; // the operator asks any broker
                }
                if (page.failure().isPresent()) {
                    throw page.failure().get().toException();
                }
                if (page.lastStableOffset() < page.highWatermark()) {
                    throw new Violation(
                            partition + " is promoted with a transaction open at offset " + page.lastStableOffset());
                }
                if (offset >= page.highWatermark()) {
                    return batches.stream()
                            .filter(batch -> batch.recordCount() > 0)
                            .toList();
                }
                for (RecordBatch batch : RecordBatches.in(page.records().toBuffer())) {
                    batches.add(batch);
                    offset = batch.nextOffset();
                }
            }
        }
    }

    /** A forced promotion leaves a prefix of the source, and then the markers that abort what was open. */
    private void compare(TopicPartition partition, List<RecordBatch> here, List<RecordBatch> there, boolean isForced) {
        int same = 0;
        while (same < Math.min(here.size(), there.size())
                && here.get(same).baseOffset() == there.get(same).baseOffset()
                && here.get(same).crc() == there.get(same).crc()) {
            same++;
        }
        List<RecordBatch> rest = here.subList(same, here.size());
        boolean isRight =
                isForced ? rest.stream().allMatch(LinkRun::isOwnAbort) : rest.isEmpty() && same == there.size();
        if (!isRight) {
            throw new Violation(
                    partition + " has " + same + " of the source's " + there.size() + " batches, and then " + rest);
        }
        copiedBatches += same;
    }

    /** The source's markers have a coordinator's term. */
    private static boolean isOwnAbort(RecordBatch batch) {
        return TransactionMarker.of(batch)
                .filter(marker -> !marker.commits() && marker.coordinatorTerm() == 0)
                .isPresent();
    }
}
