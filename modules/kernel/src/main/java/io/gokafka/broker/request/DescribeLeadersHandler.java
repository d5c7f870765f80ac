package io.gokafka.broker.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.storage.OffsetOutOfRangeException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.hosting.HostedPartitions;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.partition.Recoveries;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.common.request.DescribeLeaders;
import io.gokafka.common.time.Deadline;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Reports to other brokers what this broker knows as a partition leader. Thread-safe. */
record DescribeLeadersHandler(ClusterMetadata metadata, HostedPartitions hosted)
        implements BlockingHandler<DescribeLeaders, DescribeLeaders.Result> {
    private static final System.Logger LOG = System.getLogger(DescribeLeadersHandler.class.getName());
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(2);

    /** {@code wasWanted} is read before leadership is confirmed and the voters after, so a voter change shows up in one or the other. */
    private record Question(
            DescribeLeaders.Partition name,
            HostedPartition partition,
            boolean wasWanted,
            CompletableFuture<?> confirmation) {}

    @Override
    public DescribeLeaders.Result answer(DescribeLeaders request, RequestContext context) throws InterruptedException {
        List<Question> questions = request.partitions().stream()
                .distinct()
                .flatMap(name -> begin(name, request).stream())
                .toList();
        Deadline deadline = Deadline.in(CONFIRM_TIMEOUT);
        List<DescribeLeaders.Leader> leaders = new ArrayList<>();
        for (Question question : questions) {
            try {
                question.confirmation.get(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
                describe(question, request.replica()).ifPresent(leaders::add);
            } catch (ExecutionException
                    | TimeoutException
                    | StorageException
                    | OffsetOutOfRangeException
                    | IllegalStateException e) {
                LOG.log(Level.DEBUG, "Not the leader of {0}: {1}", question.partition.name(), e.toString());
            }
        }
        return new DescribeLeaders.Result(leaders);
    }

    private Optional<Question> begin(DescribeLeaders.Partition name, DescribeLeaders request) {
        return hosted.find(new PartitionKey(name.topicId(), name.partition()))
                .filter(partition -> partition.replica().isLeader())
                .map(partition -> {
                    Replica replica = partition.replica();
                    boolean isWanted = replica.mayVote(request.replica())
                            || metadata.image()
                                    .topic(name.topicId())
                                    .map(topic ->
                                            topic.replicas(name.partition()).contains(request.replica()))
                                    .orElse(true);
                    return new Question(
                            name,
                            partition,
                            isWanted,
                            request.confirmed() ? replica.readBarrier() : CompletableFuture.completedFuture(0L));
                });
    }

    private static Optional<DescribeLeaders.Leader> describe(Question question, BrokerId asked) {
        Replica replica = question.partition.replica();
        long deletable = question.partition instanceof Partition ordinary ? ordinary.deletableBelow() : 0;
        long blocking = question.partition instanceof Partition ordinary ? ordinary.blockingBytes(asked) : 0;
        return Optional.of(new DescribeLeaders.Leader(
                        question.name,
                        question.wasWanted || replica.mayVote(asked),
                        deletable,
                        Recoveries.of(question.partition),
                        blocking))
                .filter(_ -> replica.isLeader());
    }
}
