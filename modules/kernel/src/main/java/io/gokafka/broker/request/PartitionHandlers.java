package io.gokafka.broker.request;

import io.gokafka.api.OffsetGap;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DescribeLogs;
import io.gokafka.api.request.DescribeProducers;
import io.gokafka.api.request.DescribeUsage;
import io.gokafka.api.request.EndOfTerm;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.disk.DiskSpace;
import io.gokafka.broker.hosting.HostedPartitions;
import io.gokafka.broker.metadata.decision.DeletionGuards;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.partition.replica.Replica;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Handles single-partition requests other than produce and fetch, and requests about the logs of all partitions. */
final class PartitionHandlers {
    private static final System.Logger LOG = System.getLogger(PartitionHandlers.class.getName());
    private static final long UNKNOWN = -1;

    private final HostedPartitions hosted;
    private final TopicLookup lookup;
    private final Failures failures;
    private final MetadataLogEnds metadata;
    private final Path dataDirectory;
    private final DiskSpace space;

    PartitionHandlers(
            HostedPartitions hosted,
            TopicLookup lookup,
            Failures failures,
            MetadataLogEnds metadata,
            Path dataDirectory,
            DiskSpace space) {
        this.hosted = hosted;
        this.lookup = lookup;
        this.failures = failures;
        this.metadata = metadata;
        this.dataDirectory = dataDirectory;
        this.space = space;
    }

    void addTo(RequestRouter router) {
        router.add(ListOffsets.class, (BlockingHandler<ListOffsets, ListOffsets.Result>) (request, context) ->
                request.topic().equals(MetadataLogEnds.TOPIC) ? metadata.answer(request, context) : offset(request));
        router.addBlocking(EndOfTerm.class, (request, _) -> endOfTerm(request));
        router.add(DescribeProducers.class, (BlockingHandler<DescribeProducers, DescribeProducers.Result>)
                (request, context) -> producers(led(request.topic(), request.partition())));
        router.add(DeleteRecords.class, this::deleteRecords);
        router.add(DescribeLogs.class, (BlockingHandler<DescribeLogs, DescribeLogs.Result>)
                (request, context) -> describeLogs(request));
    }

    private ListOffsets.Result offset(ListOffsets request) throws InterruptedException {
        ListOffsets.Result found = led(request.topic(), request.partition(), request.term())
                .reader()
                .offset(request.query(), request.isolation());
        if (!(request.query() instanceof ListOffsets.Query.Latest)) {
            return found;
        }
        UUID topic = lookup.topicOf(request.topic(), request.partition()).id();
        return new ListOffsets.Result(
                found.offset(),
                found.timestamp(),
                found.term(),
                found.exact(),
                lookup.usedOffsets().gaps(topic, request.partition()));
    }

    private EndOfTerm.Result endOfTerm(EndOfTerm request) throws InterruptedException {
        HostedPartition partition = led(request.topic(), request.partition(), request.currentTerm());
        UUID topic = lookup.topicOf(request.topic(), request.partition()).id();
        return partition
                .reader()
                .endOfTerm(
                        request.term(),
                        lookup.usedOffsets()
                                .afterRestored(topic, request.partition())
                                .map(OffsetGap::from));
    }

    private HostedPartition led(String topic, int number) throws InterruptedException {
        HostedPartition partition = lookup.opened(topic, number);
        failures.checkLeads(partition.replica());
        return partition;
    }

    private HostedPartition led(String topic, int number, long term) throws InterruptedException {
        failures.checkTerm(lookup.opened(topic, number).replica(), term);
        return led(topic, number);
    }

    private static DescribeProducers.Result producers(HostedPartition partition) {
        return new DescribeProducers.Result(partition instanceof Partition p ? p.producers() : List.of());
    }

    private CompletableFuture<DeleteRecords.Result> deleteRecords(DeleteRecords request, RequestContext context)
            throws InterruptedException {
        if (request.timeout().isNegative() || request.timeout().isZero()) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST, "the timeout for deleting records must be greater than 0");
        }
        if (lookup.isInternal(request.topic())) {
            throw new RequestException(
                    ErrorCode.INTERNAL_TOPIC,
                    "topic '" + request.topic() + "' is internal: clients cannot delete its records");
        }
        HostedPartition partition = led(request.topic(), request.partition());
        if (!(partition instanceof Partition deletable)) {
            throw new IllegalStateException(partition.name() + " is not a client partition");
        }
        DeletionGuards.checkProtection(
                request.topic(),
                lookup.topicOf(request.topic(), request.partition()).configs());
        return deletable.deleteRecords(request.offset(), request.timeout());
    }

    private DescribeLogs.Result describeLogs(DescribeLogs request) {
        List<DescribeLogs.Log> logs = hosted.all().stream()
                .filter(p ->
                        request.partitions().map(set -> set.contains(p.name())).orElse(true))
                .flatMap(partition -> describe(partition).stream())
                .toList();
        DescribeUsage.Disk disk = space.stats();
        return disk.total() == 0
                ? new DescribeLogs.Result(dataDirectory.toString(), UNKNOWN, UNKNOWN, logs)
                : new DescribeLogs.Result(dataDirectory.toString(), disk.total(), disk.free(), logs);
    }

    /** A log that is closing or has failed does not fail the whole response. */
    private static Optional<DescribeLogs.Log> describe(HostedPartition partition) {
        Replica replica = partition.replica();
        try {
            long lag = replica.highWatermark().offset() - replica.log().bounds().endOffset();
            return Optional.of(
                    new DescribeLogs.Log(partition.name(), replica.log().sizeInBytes(), Math.max(0, lag)));
        } catch (StorageException | IllegalStateException e) {
            LOG.log(Level.DEBUG, "{0} is closed or has failed: {1}", partition.name(), e.getMessage());
            return Optional.empty();
        }
    }
}
