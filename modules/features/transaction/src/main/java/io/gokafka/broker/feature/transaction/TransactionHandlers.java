package io.gokafka.broker.feature.transaction;

import io.gokafka.api.TopicNames;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeTransaction;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.FindTransactionCoordinator;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.WriteMarkers;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.coordinator.KeyListing;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.peer.MetadataLeader;
import io.gokafka.broker.request.BlockingHandler;
import io.gokafka.broker.request.Failures;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.request.ProducerIds;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.broker.request.TopicCreation;
import io.gokafka.common.request.HoldCommits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Forwards each transaction request to the producer's coordinator. */
final class TransactionHandlers {
    /** The longest that a partition which cannot commit delays the response for the others. */
    private static final long MARKER_SECONDS = 2;

    /** A client may learn of a new topic before this broker does, and librdkafka aborts a transaction if any partition cannot be added. */
    private static final Duration TOPIC_KNOWN_WITHIN = Duration.ofSeconds(1);

    private final MetadataAccess metadata;
    private final TopicCreation creation;
    private final Failures failures;
    private final ProducerIds ids;
    private final CoordinatorRuntime<TransactionCoordinator> coordinators;
    private final MarkerDelivery markers;
    private final MetadataLeader leader;
    private final KeyListing<TransactionCoordinator, ListTransactions.Transaction> listing;

    TransactionHandlers(
            Kernel kernel, CoordinatorRuntime<TransactionCoordinator> coordinators, MarkerDelivery markers) {
        this.listing = new KeyListing<>(
                kernel,
                coordinators,
                TransactionCoordinator::list,
                (broker, timeout) -> kernel.peers()
                        .ask(broker, new ListTransactions(), timeout)
                        .transactions(),
                ListTransactions.Transaction::transactionalId);
        this.metadata = kernel.metadata();
        this.creation = kernel.topicCreation();
        this.failures = kernel.failures();
        this.ids = kernel.producerIds();
        this.leader = kernel.leader();
        this.coordinators = coordinators;
        this.markers = markers;
    }

    void addTo(RequestRouter router) {
        router.addCase(InitProducer.class, request -> request.transactional().isPresent(), this::init);
        router.add(
                FindTransactionCoordinator.class,
                (BlockingHandler<FindTransactionCoordinator, FindTransactionCoordinator.Result>) this::find);
        router.add(JoinTransaction.class, this::join);
        router.add(
                EndTransaction.class,
                (EndTransaction r, RequestContext c) ->
                        coordinators.require(r.transactionalId()).end(r, this::newId));
        router.add(
                DescribeTransaction.class,
                (DescribeTransaction r, RequestContext c) ->
                        coordinators.require(r.transactionalId()).describe(r));
        router.addBlocking(ListTransactions.class, this::list);
        router.add(
                HoldCommits.class,
                (HoldCommits r, RequestContext _) ->
                        coordinators.requirePartition(r.partition()).hold(r));
        router.add(WriteMarkers.class, this::write);
    }

    private CompletableFuture<InitProducer.Result> init(InitProducer request, RequestContext context) {
        InitProducer.Transactional producer = request.transactional().orElseThrow();
        return coordinators.require(producer.id()).init(producer, context, this::newId);
    }

    private CompletableFuture<Long> newId() {
        return ids.handle(new InitProducer(), RequestContext.LOCAL).thenApply(InitProducer.Result::producerId);
    }

    private FindTransactionCoordinator.Result find(FindTransactionCoordinator request, RequestContext context)
            throws InterruptedException {
        if (metadata.image().topic(TransactionsState.TOPIC).isEmpty()) {
            creation.ensureInternal(TransactionsState.TOPIC, context);
        }
        return new FindTransactionCoordinator.Result(coordinators.locate(request.transactionalId()));
    }

    /** Offsets may be committed in a transaction before any group has asked for its coordinator. */
    private CompletableFuture<JoinTransaction.Result> join(JoinTransaction request, RequestContext context) {
        TransactionCoordinator coordinator = coordinators.require(request.transactionalId());
        boolean lacksOffsetsTopic = request.group().isPresent()
                && metadata.image().topic(TopicNames.CONSUMER_OFFSETS).isEmpty();
        if (!lacksOffsetsTopic && hasAll(metadata.image(), request.partitions())) {
            return coordinator.join(request);
        }
        BlockingHandler<JoinTransaction, JoinTransaction.Result> waiting = (r, c) -> {
            if (lacksOffsetsTopic) {
                creation.ensureInternal(TopicNames.CONSUMER_OFFSETS, c);
            }
            metadata.await(image -> hasAll(image, r.partitions()), TOPIC_KNOWN_WITHIN);
            return coordinator.join(r).join();
        };
        return waiting.handle(request, context);
    }

    private static boolean hasAll(ClusterImage image, List<TopicPartition> partitions) {
        return partitions.stream()
                .allMatch(p -> image.topic(p.topic())
                        .filter(topic -> p.partition() < topic.partitionCount())
                        .isPresent());
    }

    private ListTransactions.Result list(ListTransactions request, RequestContext context) throws InterruptedException {
        if (!request.openOnly() && request.maxBytes() <= 0) {
            return new ListTransactions.Result(listing.list(context), 0);
        }
        PartialListing partial = new PartialListing(request);
        var _ = coordinators.listAll(
                coordinator -> coordinator.list().thenAccept(partial::offer).thenApply(_ -> List.of()));
        return partial.result();
    }

    private CompletableFuture<WriteMarkers.Result> write(WriteMarkers request, RequestContext context) {
        if (request.markers().stream().anyMatch(marker -> marker.number() != 0) && !leader.isBroker(context)) {
            // Too high a number would make all of the producer's later markers look like duplicates.
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST, "only a coordinator can specify a transaction number; omit it");
        }
        List<CompletableFuture<Optional<Failure>>> written = request.markers().stream()
                .map(marker -> markers.write(marker)
                        .copy()
                        .orTimeout(MARKER_SECONDS, TimeUnit.SECONDS)
                        .handle((done, fault) -> Optional.ofNullable(fault).map(this::failure)))
                .toList();
        return CompletableFuture.allOf(written.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> new WriteMarkers.Result(
                        written.stream().map(CompletableFuture::join).toList()));
    }

    private Failure failure(Throwable fault) {
        Throwable cause = fault instanceof CompletionException && fault.getCause() != null ? fault.getCause() : fault;
        return cause instanceof java.util.concurrent.TimeoutException
                ? Failure.of(ErrorCode.TIMEOUT, "the transaction marker is not committed yet")
                : failures.toRequestException(cause).failure();
    }
}
