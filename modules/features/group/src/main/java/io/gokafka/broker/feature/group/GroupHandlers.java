package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicNames;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ClassicHeartbeat;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.DeleteGroup;
import io.gokafka.api.request.DeleteOffsets;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.LeaveGroup;
import io.gokafka.api.request.ListGroups;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.api.request.SyncGroup;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.coordinator.KeyListing;
import io.gokafka.broker.feature.contract.SourcePositions;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.request.BlockingHandler;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.broker.request.TopicCreation;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Forwards each group request to the group's coordinator. */
final class GroupHandlers {
    private final MetadataAccess metadata;
    private final CoordinatorRuntime<GroupCoordinator> coordinators;
    private final TopicCreation creation;
    private final ShareGroupService shares;
    private final RecoveredOffsets recovered;
    private final SourcePositions sources;
    private final Supplier<ClusterImage> image;
    private final KeyListing<GroupCoordinator, ListGroups.Group> listing;

    GroupHandlers(
            Kernel kernel,
            CoordinatorRuntime<GroupCoordinator> coordinators,
            TopicCreation creation,
            ShareGroupService shares,
            RecoveredOffsets recovered,
            SourcePositions sources) {
        this.sources = sources;
        this.recovered = recovered;
        this.image = kernel.metadata()::image;
        this.shares = shares;
        this.listing = new KeyListing<>(
                kernel,
                coordinators,
                coordinator -> coordinator.list().thenApply(ListGroups.Result::groups),
                (broker, timeout) ->
                        kernel.peers().ask(broker, new ListGroups(), timeout).groups(),
                ListGroups.Group::name);
        this.metadata = kernel.metadata();
        this.coordinators = coordinators;
        this.creation = creation;
    }

    void addTo(RequestRouter router) {
        router.add(FindCoordinator.class, (BlockingHandler<FindCoordinator, FindCoordinator.Result>) this::find);
        router.add(
                GroupHeartbeat.class,
                (GroupHeartbeat r, RequestContext c) -> coordinator(r.group()).heartbeat(r, c));
        router.add(
                CommitOffsets.class,
                (CommitOffsets r, RequestContext c) -> coordinator(r.group()).commit(r, c));
        router.add(FetchOffsets.class, (FetchOffsets r, RequestContext c) -> fetch(r));
        router.add(
                DescribeGroup.class,
                (DescribeGroup r, RequestContext c) -> coordinator(r.group()).describe(r));
        router.add(DeleteGroup.class, (DeleteGroup r, RequestContext c) -> shares.delete(r));
        router.add(ShareGroupHeartbeat.class, shares::heartbeat);
        router.add(
                DeleteOffsets.class,
                (DeleteOffsets r, RequestContext c) -> coordinator(r.group()).deleteOffsets(r));
        router.add(ListGroups.class, (BlockingHandler<ListGroups, ListGroups.Result>) this::list);
        addClassicTo(router);
    }

    private void addClassicTo(RequestRouter router) {
        router.add(
                JoinGroup.class,
                (JoinGroup r, RequestContext c) -> coordinator(r.group()).join(r, c));
        router.add(
                SyncGroup.class,
                (SyncGroup r, RequestContext c) -> coordinator(r.group()).sync(r));
        router.add(
                ClassicHeartbeat.class,
                (ClassicHeartbeat r, RequestContext c) -> coordinator(r.group()).classicHeartbeat(r));
        router.add(
                LeaveGroup.class,
                (LeaveGroup r, RequestContext c) -> coordinator(r.group()).leave(r, c));
    }

    private CompletableFuture<FetchOffsets.Result> fetch(FetchOffsets request) {
        ClusterImage before = image.get();
        return coordinator(request.group())
                .fetch(request)
                .thenCompose(found -> confirmMissing(request, found, before))
                .thenCompose(recovered::correct)
                .thenApply(offsets -> ForeignEpochs.drop(offsets, image.get()));
    }

    /**
     * A consumer resets its position when an offset is missing, so that is only reported once no link is about to copy one. Until then the
     * partition is unstable for clients that understand this, because librdkafka gives up after an error for the whole group.
     */
    private CompletableFuture<FetchOffsets.Result> confirmMissing(
            FetchOffsets request, FetchOffsets.Result found, ClusterImage before) {
        Set<TopicPartition> missing = request.partitions().orElse(List.of()).stream()
                .filter(each -> !found.offsets().containsKey(each))
                .collect(Collectors.toSet());
        CompletableFuture<FetchOffsets.Result> confirmed = sources.confirmNone(
                        before, GroupType.CONSUMER, request.group(), missing)
                .thenApply(_ -> found);
        return request.stable()
                ? confirmed.exceptionally(_ -> new FetchOffsets.Result(found.offsets(), missing))
                : confirmed;
    }

    private FindCoordinator.Result find(FindCoordinator request, RequestContext context) throws InterruptedException {
        if (metadata.image().topic(TopicNames.CONSUMER_OFFSETS).isEmpty()) {
            creation.ensureInternal(TopicNames.CONSUMER_OFFSETS, context);
        }
        return new FindCoordinator.Result(coordinators.locate(request.group()));
    }

    private ListGroups.Result list(ListGroups request, RequestContext context) throws InterruptedException {
        return new ListGroups.Result(listing.list(context));
    }

    private GroupCoordinator coordinator(String group) {
        return coordinators.require(group);
    }
}
