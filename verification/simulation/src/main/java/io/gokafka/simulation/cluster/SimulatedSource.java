package io.gokafka.simulation.cluster;

import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.source.Fetched;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceAccess;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceGroups;
import io.gokafka.api.source.SourceLogs;
import io.gokafka.api.source.SourceProvider;
import io.gokafka.api.source.SourceReader;
import io.gokafka.api.source.SourceSettings;
import io.gokafka.api.source.SourceTopics;
import io.gokafka.simulation.world.Scheduler;
import io.gokafka.tck.source.InMemorySource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * The source cluster of a link, with one topic that the seed fills. Each connection replays the changes into an {@link InMemorySource} of its own,
 * because a broker that is paused or killed must hold no lock that others need.
 */
public final class SimulatedSource {
    static final String TOPIC = "orders";
    static final List<TopicPartition> PARTITIONS = List.of(new TopicPartition(TOPIC, 0), new TopicPartition(TOPIC, 1));

    /** An idempotent producer that has written its sequence number 0 to each partition. */
    static final long FIRST_PRODUCER = 0;

    private static final int TRANSACTIONAL_PRODUCERS = 3;
    private static final long TIME = 1_700_000_000_000L;

    private final Scheduler chance;
    private final SourceGroupsModel groups;
    private final List<Consumer<InMemorySource>> changes = new ArrayList<>();
    private final InMemorySource truth = new InMemorySource();

    SimulatedSource(Scheduler chance) {
        this.chance = chance;
        this.groups = new SourceGroupsModel(chance);
    }

    private void change(Consumer<InMemorySource> change) {
        change.accept(truth);
        changes.add(change);
    }

    /** Creates the topic. A partition may start within a batch. */
    void create() {
        change(source -> source.createTopic(TOPIC, PARTITIONS.size(), Map.of("retention.ms", "-1")));
        for (TopicPartition partition : PARTITIONS) {
            append(partition, batch(new RecordBatchBuilder(64), 3));
            long start = chance.below(4);
            change(source -> source.deleteBefore(partition, start));
            append(partition, firstBatchOfProducer());
        }
    }

    static RecordBatch firstBatchOfProducer() {
        return new RecordBatchBuilder(64)
                .producer(FIRST_PRODUCER, (short) 0, 0)
                .append(TIME, null, new byte[1], List.of())
                .build();
    }

    /** Makes one change: records, a marker, a gap, an election, a change of a group, or the beginning or the end of an outage. */
    void step() {
        TopicPartition partition = PARTITIONS.get(chance.below(PARTITIONS.size()));
        long producer = 1L + chance.below(TRANSACTIONAL_PRODUCERS);
        switch (chance.below(15)) {
            case 12, 13, 14 -> change(groups.step(partition, Math.max(3, truth.end(partition) - chance.below(20))));
            case 0 -> change(source -> source.elect(partition));
            case 1 -> {
                long gap = chance.below(4) == 0 ? chance.between(1, 3L << 31) : chance.between(1, 9);
                change(source -> source.skip(partition, gap));
                append(partition, batch(new RecordBatchBuilder(64), 1));
            }
            case 2 -> change(source -> source.fail(partition, new SourceException.NoAnswer("the leader is down")));
            case 3, 4 -> change(InMemorySource::heal);
            case 5, 6 ->
                append(
                        partition,
                        batch(
                                new RecordBatchBuilder(64)
                                        .producer(producer, (short) 0, 0)
                                        .transactional(),
                                2));
            case 7 -> end(partition, producer);
            default -> append(partition, batch(new RecordBatchBuilder(64), 1 + chance.below(3)));
        }
    }

    /** Ends all transactions and outages. */
    void comeToRest() {
        for (TopicPartition partition : PARTITIONS) {
            LongStream.rangeClosed(1, TRANSACTIONAL_PRODUCERS).forEach(producer -> end(partition, producer));
        }
        change(InMemorySource::heal);
    }

    private void end(TopicPartition partition, long producer) {
        append(partition, new TransactionMarker(producer, (short) 0, chance.below(2) == 0, 1, 0).toBatch(TIME));
    }

    private void append(TopicPartition partition, RecordBatch batch) {
        change(source -> source.append(partition, batch));
    }

    private RecordBatch batch(RecordBatchBuilder builder, int records) {
        for (int i = 0; i < records; i++) {
            builder.append(TIME, null, ("v" + changes.size()).getBytes(StandardCharsets.UTF_8), List.of());
        }
        return builder.build();
    }

    SourceGroupsModel groups() {
        return groups;
    }

    List<RecordBatch> batches(TopicPartition partition) {
        return truth.batches(partition);
    }

    /** The plugin. */
    public static final class Provider implements SourceProvider {
        @Override
        public String name() {
            return SimulatedPlugins.NAME;
        }

        @Override
        public Source open(List<HostPort> addresses, SourceSettings settings) {
            return BrokerProcess.current().cluster().source().new Connection();
        }
    }

    private final class Connection implements Source, SourceLogs {
        private final InMemorySource own = new InMemorySource();
        private final Source connected = own.connect();
        private int replayed;

        private Source current() {
            while (replayed < changes.size()) {
                changes.get(replayed++).accept(own);
            }
            return connected;
        }

        @Override
        public SourceLogs logs() {
            return this;
        }

        @Override
        public SourceReader openReader(String clusterId) {
            SourceReader reader = connected.logs().openReader(clusterId);
            return new SourceReader() {
                @Override
                public Map<TopicPartition, Fetched> fetch(
                        Map<TopicPartition, Position> positions, int maxBytes, Duration maxWait) {
                    var _ = current();
                    return reader.fetch(positions, 1 + chance.below(Math.min(maxBytes, 2000)), maxWait);
                }

                @Override
                public void close() {
                    reader.close();
                }
            };
        }

        @Override
        public Map<TopicPartition, Outcome<Bounds>> bounds(Collection<TopicPartition> partitions) {
            return current().logs().bounds(partitions);
        }

        @Override
        public Map<TopicPartition, Outcome<EpochEnd>> endsOfEpochs(Map<TopicPartition, Integer> epochs) {
            return current().logs().endsOfEpochs(epochs);
        }

        @Override
        public SourceTopics topics() {
            return current().topics();
        }

        @Override
        public SourceGroups groups() {
            return current().groups();
        }

        @Override
        public SourceAccess access() {
            return current().access();
        }

        @Override
        public void close() {
            connected.close();
        }
    }
}
