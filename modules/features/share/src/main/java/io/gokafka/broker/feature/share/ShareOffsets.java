package io.gokafka.broker.feature.share;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.DeleteShareOffsets;
import io.gokafka.api.request.DescribeShareOffsets;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareState;
import io.gokafka.broker.feature.contract.ShareGroups;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.broker.text.Printable;
import io.gokafka.common.request.CheckShareGroup;
import io.gokafka.common.request.ListShareStates;
import io.gokafka.common.request.ResetShareStates;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Describes, resets and deletes share group offsets. Runs on the group coordinator, which knows whether the group has members, and calls
 * the share coordinator.
 *
 * <p>Threading: thread-safe. Each request blocks on its own virtual thread.
 */
final class ShareOffsets {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_GROUP_LENGTH = Short.MAX_VALUE;

    private final ShareServices services;
    private final ShareGroups groups;
    private final QueueMeter meter;

    ShareOffsets(ShareServices services, ShareGroups groups, QueueMeter meter) {
        this.services = services;
        this.groups = groups;
        this.meter = meter;
    }

    void addTo(RequestRouter router) {
        router.addBlocking(DescribeShareOffsets.class, (request, _) -> describe(request));
        router.add(AlterShareOffsets.class, this::createAndAlter);
        router.add(DeleteShareOffsets.class, (request, _) -> whileEmpty(request.group(), () -> delete(request)));
        router.addBlocking(CheckShareGroup.class, (request, _) -> new CheckShareGroup.Result(exists(request.group())));
    }

    static void checkName(String group) {
        if (group.isEmpty() || group.length() > MAX_GROUP_LENGTH) {
            throw new RequestException(
                    ErrorCode.INVALID_GROUP, "group name must be 1 to " + MAX_GROUP_LENGTH + " characters long");
        }
    }

    /** Deletes all states of a group that is about to be deleted. Does not block. */
    CompletableFuture<Void> deleteAll(String group) {
        return services.inBackground(() -> {
                    services.calls().reset(new ResetShareStates(group, List.of(), List.of(), true));
                    return true;
                })
                .thenAccept(_ -> {});
    }

    private CompletableFuture<AlterShareOffsets.Result> createAndAlter(
            AlterShareOffsets request, RequestContext client) {
        checkName(request.group());
        return groups.create(request.group(), client)
                .thenCompose(_ -> whileEmpty(request.group(), () -> alter(request)));
    }

    private <T> CompletableFuture<T> whileEmpty(String group, ShareServices.Work<T> work) {
        checkName(group);
        return groups.whileEmpty(group, false, () -> services.inBackground(work));
    }

    private boolean exists(String group) throws InterruptedException {
        try {
            services.kernel().caller().await(groups.require(group), TIMEOUT);
            return true;
        } catch (RequestException e) {
            if (e.code() == ErrorCode.UNKNOWN_GROUP) {
                return false;
            }
            throw e;
        }
    }

    private List<ShareState> states(String group) throws InterruptedException {
        return services.calls().askState(group, new ListShareStates(group)).states();
    }

    private List<ShareState> statesIfAvailable(String group) throws InterruptedException {
        try {
            return states(group);
        } catch (RequestException _) {
            return List.of(); // the leaders also check their epochs every few seconds
        }
    }

    private DescribeShareOffsets.Result describe(DescribeShareOffsets request) throws InterruptedException {
        String group = request.group();
        checkName(group);
        Optional<Set<TopicPartition>> named = request.partitions().map(HashSet::new);
        ClusterImage image = services.image();
        List<ShareState> states = exists(group) ? states(group) : List.of();
        List<ShareState> wanted = states.stream()
                .filter(state -> image.topic(state.key().topicId())
                        .map(topic ->
                                new TopicPartition(topic.name(), state.key().partition()))
                        .filter(partition ->
                                named.map(set -> set.contains(partition)).orElse(true))
                        .isPresent())
                .toList();
        Map<TopicPartition, QueueFigures> stats = new TreeMap<>();
        named.orElse(Set.of()).forEach(each -> stats.put(each, QueueFigures.unknown(group, each)));
        meter.stats(wanted).forEach(each -> stats.put(new TopicPartition(each.topic(), each.partition()), each));
        return new DescribeShareOffsets.Result(List.copyOf(stats.values()), Map.of());
    }

    private AlterShareOffsets.Result alter(AlterShareOffsets request) throws InterruptedException {

        Map<TopicPartition, Failure> failures = new HashMap<>();
        List<ResetShareStates.Start> starts = new ArrayList<>();
        new TreeMap<>(request.offsets()).forEach((partition, offset) -> {
            try {
                starts.add(start(request.group(), partition, offset));
            } catch (RequestException e) {
                failures.put(partition, e.failure());
            }
        });
        if (!starts.isEmpty()) {
            services.calls()
                    .reset(new ResetShareStates(
                            request.group(), meter.withinLogs(request.group(), starts), List.of(), false));
            // Workers without a session may still be waiting. Measuring tells their leaders about the new epoch.
            var _ = meter.stats(statesIfAvailable(request.group()));
        }
        return new AlterShareOffsets.Result(failures);
    }

    private ResetShareStates.Start start(String group, TopicPartition partition, long offset) {
        ShareState.Key key = ShareServices.key(group, services.topic(partition.topic()), partition.partition());
        if (offset < 0) {
            throw new RequestException(ErrorCode.INVALID_REQUEST, "start offset must be at least 0, not " + offset);
        }
        return new ResetShareStates.Start(key.topicId(), key.partition(), offset);
    }

    private DeleteShareOffsets.Result delete(DeleteShareOffsets request) throws InterruptedException {

        Set<UUID> used = states(request.group()).stream()
                .map(state -> state.key().topicId())
                .collect(Collectors.toSet());
        Map<String, Failure> failures = new HashMap<>();
        List<UUID> deleted = new ArrayList<>();
        for (String name : new LinkedHashSet<>(request.topics())) {
            services.image()
                    .topic(name)
                    .map(ClusterImage.Topic::id)
                    .filter(used::contains)
                    .ifPresentOrElse(
                            deleted::add,
                            () -> failures.put(
                                    name,
                                    Failure.of(
                                            ErrorCode.UNKNOWN_TOPIC,
                                            "the share group has no offsets for topic '" + Printable.text(name)
                                                    + "'")));
        }
        if (!deleted.isEmpty()) {
            services.calls().reset(new ResetShareStates(request.group(), List.of(), deleted, false));
        }
        return new DeleteShareOffsets.Result(failures);
    }
}
