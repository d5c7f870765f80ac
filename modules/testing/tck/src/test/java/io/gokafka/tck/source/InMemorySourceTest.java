package io.gokafka.tck.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.source.Source;
import java.util.List;
import java.util.Map;

final class InMemorySourceTest extends SourceContract implements SourceCluster {
    private final InMemorySource memory = new InMemorySource();

    @Override
    protected SourceCluster cluster() {
        return this;
    }

    @Override
    public Source connect() {
        return memory.connect();
    }

    @Override
    public void createTopic(String name, int partitions, Map<String, String> settings) {
        memory.createTopic(name, partitions, settings);
    }

    @Override
    public void deleteTopic(String name) {
        memory.deleteTopic(name);
    }

    @Override
    public void append(TopicPartition partition, String value) {
        memory.append(
                partition,
                new RecordBatchBuilder(128)
                        .append(1, null, value.getBytes(UTF_8), List.of())
                        .build());
    }

    @Override
    public Runnable beginTransaction(TopicPartition partition, String value) {
        memory.append(
                partition,
                new RecordBatchBuilder(128)
                        .producer(7, (short) 0, 0)
                        .transactional()
                        .append(1, null, value.getBytes(UTF_8), List.of())
                        .build());
        return () -> memory.append(partition, new TransactionMarker(7, (short) 0, false, 0, 0).toBatch(1));
    }

    @Override
    public void deleteBefore(TopicPartition partition, long offset) {
        memory.deleteBefore(partition, offset);
    }

    @Override
    public boolean createQueue(String group, TopicPartition partition, long start, Map<String, String> settings) {
        memory.setStartOffset(group, partition, start);
        memory.configureGroup(group, settings);
        return true;
    }

    @Override
    public void commit(String group, TopicPartition partition, long offset, String metadata) {
        memory.commit(group, partition, new CommittedOffset(offset, metadata, 0));
    }
}
