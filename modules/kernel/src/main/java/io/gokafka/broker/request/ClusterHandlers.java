package io.gokafka.broker.request;

import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RemoveBroker;
import io.gokafka.api.request.ReportLeaders;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.config.ConsensusNames;
import io.gokafka.broker.hosting.InternalTopics;
import io.gokafka.broker.metadata.control.BrokerRemoval;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.peer.MetadataLeader;
import io.gokafka.common.request.JoinCluster;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Handles requests that change the cluster metadata. They run locally on the metadata leader, and are forwarded otherwise. */
final class ClusterHandlers {

    /**
     * The joining broker must learn why it was rejected before its request times out; it then retries. A single request is also too short
     * to replace a member at a different address ({@link BrokerReplacement}).
     */
    private static final Duration JOIN_WITHIN = Duration.ofSeconds(4);

    private final ClusterMetadata metadata;
    private final MetadataBarrier barrier;
    private final MetadataLeader leader;
    private final TopicCreation creation;
    private final TopicDeletion deletion;
    private final MutationCount mutations;
    private final InternalTopics internalTopics;
    private final BrokerRemoval removal;
    private final BrokerReplacement replacement;
    private final ClusterDirectory directory;
    private final String consensus;
    private final String defaultStorage;

    ClusterHandlers(KernelServices kernel, BrokerRemoval removal, ConsensusLimits consensus, String defaultStorage) {
        this.defaultStorage = defaultStorage;
        this.consensus = consensus.name();
        this.metadata = kernel.metadata();
        this.leader = kernel.leader();
        this.creation = kernel.topicCreation();
        this.deletion = new TopicDeletion(kernel);
        this.mutations = MutationCount.of(kernel);
        this.internalTopics = kernel.internalTopics();
        this.removal = removal;
        this.replacement = new BrokerReplacement(kernel, consensus.leadsAlone());
        this.directory = kernel.directory();
        this.barrier = kernel.barrier();
    }

    void addTo(RequestRouter router) {
        router.add(CreateTopic.class, mutations.counting(this::createTopic));
        router.add(DeleteTopic.class, mutations.counting(deletion::delete));
        router.add(CreatePartitions.class, mutations.counting(creation::addPartitions));
        router.addBlocking(AlterTopicConfig.class, this::alterConfig);
        new ReassignmentHandlers(metadata, leader, barrier).addTo(router);
        router.add(JoinCluster.class, (BlockingHandler<JoinCluster, JoinCluster.Result>)
                (request, context) -> leader.apply(request, () -> joinHere(request), context, JOIN_WITHIN));
        router.add(RemoveBroker.class, (BlockingHandler<RemoveBroker, RemoveBroker.Result>) this::removeBroker);
        router.add(ReportLeaders.class, (BlockingHandler<ReportLeaders, ReportLeaders.Result>)
                (request, context) -> leader.apply(request, () -> metadata.reportLeaders(request), context));
    }

    /** Only another broker may request the creation of an internal topic. */
    private CreateTopic.Result createTopic(CreateTopic request, RequestContext context) throws InterruptedException {
        if (!leader.isBroker(context) || !internalTopics.has(request.name())) {
            return creation.answer(request, context);
        }
        creation.ensureInternal(request.name(), context);
        return new CreateTopic.Result(directory.describe(metadata.image()
                .topic(request.name())
                .orElseThrow(() -> new RequestException(ErrorCode.NO_LEADER, "the topic has not been created yet"))));
    }

    private AlterTopicConfig.Result alterConfig(AlterTopicConfig request, RequestContext context)
            throws InterruptedException {
        return barrier.change(request, () -> metadata.alterConfig(request), context);
    }

    private RemoveBroker.Result removeBroker(RemoveBroker request, RequestContext context) throws InterruptedException {
        if (request.cancel()) {
            return barrier.change(request, () -> removal.cancel(request.id()), context);
        }
        RemoveBroker.Result removed = leader.apply(request, () -> removal.remove(request.id()), context);
        if (!request.id().equals(directory.self())) {
            // Wait even for a forwarded request, because it may come from the broker that is now shutting down.
            barrier.await(RequestContext.LOCAL);
        }
        return removed;
    }

    private CompletableFuture<JoinCluster.Result> joinHere(JoinCluster request) {
        request.clusterId().filter(id -> !id.equals(directory.clusterId())).ifPresent(id -> {
            throw new RequestException(
                    ErrorCode.CLUSTER_MISMATCH,
                    "broker '" + request.id() + "' has data from cluster " + id + ", but this is cluster "
                            + directory.clusterId()
                            + ": start it with an empty data directory or with the address of its own cluster");
        });
        if (request.clusterId().isEmpty() && !ConsensusNames.match(consensus, request.consensus())) {
            throw new RequestException(
                    ErrorCode.CLUSTER_MISMATCH,
                    ConsensusNames.refusal(request.id(), request.consensus(), Optional.of(consensus)));
        }
        return replacement
                .join(request)
                .thenApply(index -> new JoinCluster.Result(
                        directory.clusterId(),
                        directory.brokers(),
                        metadata.voters(),
                        index,
                        Optional.of(defaultStorage)));
    }
}
