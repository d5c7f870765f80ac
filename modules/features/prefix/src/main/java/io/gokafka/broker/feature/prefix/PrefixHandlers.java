package io.gokafka.broker.feature.prefix;

import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.CheckPrefixLimits;
import io.gokafka.api.request.DescribePrefixLimits;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.config.TopicKeys;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.metadata.TopicPlan;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.request.RequestRouter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Handles the requests for prefix limits. Thread-safe. */
record PrefixHandlers(Kernel kernel, PrefixReport report) {

    /** Bounds the memory and time of one check. No cluster has this many partitions. */
    private static final int MAX_CHECKED_PARTITIONS = 1_000_000;

    void addTo(RequestRouter router) {
        router.addBlocking(AlterPrefixLimits.class, this::alter);
        router.addBlocking(CheckPrefixLimits.class, (request, _) -> check(request));
        router.addBlocking(
                DescribePrefixLimits.class,
                (_, client) -> new DescribePrefixLimits.Result(report.describe(topic ->
                        !kernel.security().ports().rights().isDenied(client, Right.topic(Operation.DESCRIBE, topic)))));
    }

    private AlterPrefixLimits.Result alter(AlterPrefixLimits request, RequestContext client)
            throws InterruptedException {
        MetadataAccess metadata = kernel.metadata();
        return kernel.barrier()
                .change(
                        request,
                        () -> metadata.change(image -> PrefixDecisions.alter(image, request))
                                .thenApply(_ -> new AlterPrefixLimits.Result()),
                        client);
    }

    private CheckPrefixLimits.Result check(CheckPrefixLimits request) {
        ClusterImage image = kernel.metadata().image();
        if (request.changes().size() > Prefixes.MAX_PREFIXES) {
            throw tooLarge(Prefixes.MAX_PREFIXES + " prefixes");
        }
        Prefixes prefixes = Prefixes.of(image);
        for (AlterPrefixLimits change : request.changes()) {
            prefixes = prefixes.with(PrefixDecisions.altered(prefixes, change));
        }
        List<TopicPlan.Topic> topics = new ArrayList<>();
        int partitions = 0;
        for (CheckPrefixLimits.Topic wanted : request.topics()) {
            if (!prefixes.covering(wanted.name()).isEmpty()) {
                topics.add(planned(image, wanted));
                partitions += topics.getLast().factors().size();
            }
            if (partitions > MAX_CHECKED_PARTITIONS) {
                throw tooLarge(MAX_CHECKED_PARTITIONS + " partitions");
            }
        }
        TopicPlan plan =
                new TopicPlan(topics, image.brokerConfigs(), kernel.metadata().defaultRetention());
        return new CheckPrefixLimits.Result(LimitRules.firstViolation(image, prefixes, plan));
    }

    private TopicPlan.Topic planned(ClusterImage image, CheckPrefixLimits.Topic wanted) {
        if (wanted.partitions() < 0 || wanted.partitions() > TopicKeys.MAX_PARTITIONS) {
            throw new RequestException(
                    ErrorCode.INVALID_PARTITIONS,
                    "a topic must have 1 to " + TopicKeys.MAX_PARTITIONS + " partitions, not " + wanted.partitions());
        }
        Optional<ClusterImage.Topic> present = image.topic(wanted.name());
        if (present.isEmpty()) {
            return new TopicPlan.Topic(
                    wanted.name(),
                    wanted.partitions() == 0 ? kernel.metadata().defaultPartitions() : wanted.partitions(),
                    wanted.replicationFactor() == 0
                            ? kernel.metadata().defaultReplicationFactor()
                            : wanted.replicationFactor(),
                    wanted.configs());
        }
        Map<String, String> configs =
                new HashMap<>(wanted.replace() ? Map.of() : present.get().configs());
        configs.putAll(wanted.configs());
        return TopicPlan.Topic.of(present.get()).grownTo(wanted.partitions()).with(configs);
    }

    private static RequestException tooLarge(String max) {
        return new RequestException(
                ErrorCode.INVALID_REQUEST, "a single check can cover at most " + max + "; split the request");
    }
}
