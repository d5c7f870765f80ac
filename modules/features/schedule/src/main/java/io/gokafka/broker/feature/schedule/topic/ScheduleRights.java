package io.gokafka.broker.feature.schedule.topic;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.partition.read.Decompression;
import io.gokafka.broker.security.access.Caller;
import io.gokafka.broker.security.access.FeatureRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;

/** Prevents a user from gaining access through a schedule topic that the ACLs do not grant. Thread-safe. */
public record ScheduleRights(Supplier<ClusterImage> metadata) {

    /** Adds the conditions to the kernel's requests. */
    public void addTo(FeatureRules rules) {
        rules.addCondition(Produce.class, this::produce);
        rules.addCondition(CreateTopic.class, ScheduleRights::create);
        rules.addCondition(AlterTopicConfig.class, this::alter);
    }

    /** The permissions that the owner needs, both for the change and for each delivery. */
    static List<Right> ofOwner(String topic, String target) {
        return List.of(Right.topic(Operation.READ, topic), Right.topic(Operation.WRITE, target));
    }

    private Produce produce(Produce request, Caller who) {
        ClusterImage image = metadata.get();
        Optional<ClusterImage.Topic> topic =
                request.topicId().isPresent() ? image.topic(request.topicId().get()) : image.topic(request.topic());
        Optional<Right> lacking = topic.flatMap(found -> ScheduledRecords.targetOf(found.configs()))
                .map(target -> Right.topic(Operation.WRITE, target))
                .filter(right -> !who.has(right));
        // The kernel rejects a user who may not write to the schedule topic, without revealing the target.
        if (lacking.isPresent()
                && who.has(Right.topic(Operation.WRITE, topic.orElseThrow().name()))
                && !onlyCancels(request.batch())) {
            who.needs(lacking.get());
        }
        return request;
    }

    private static boolean onlyCancels(RecordBatch batch) {
        try {
            return Decompression.withRecords(
                    batch,
                    records ->
                            StreamSupport.stream(records.spliterator(), false).allMatch(RawRecord::isTombstone));
        } catch (InvalidBatchException _) {
            return false;
        }
    }

    private static CreateTopic create(CreateTopic request, Caller who) {
        Optional<ScheduleOwner> owner =
                ScheduledRecords.targetOf(request.configs()).flatMap(target -> newOwner(request.name(), target, who));
        if (owner.isEmpty()) {
            return request;
        }
        Map<String, String> configs = new TreeMap<>(request.configs());
        configs.put(ScheduledRecords.OWNER, owner.get().text());
        return new CreateTopic(
                request.name(),
                request.partitions(),
                request.replicationFactor(),
                configs,
                request.validateOnly(),
                request.assignments());
    }

    /** Only a super user can name an owner. Other users become the owner by setting the target. */
    private AlterTopicConfig alter(AlterTopicConfig request, Caller who) {
        Optional<String> target = valueOf(ScheduledRecords.TARGET, request);
        boolean namesOwner = request.changes().stream().anyMatch(ScheduleRights::isOfOwner);
        if (target.isEmpty()) {
            if (namesOwner && !who.authorizer().hasAll(who.client()) && !isOrdinary(request.topic())) {
                throw new RequestException(
                        ErrorCode.INVALID_CONFIG,
                        "only a super user can change schedule.owner; set schedule.target to become the owner");
            }
            return request;
        }
        Optional<String> owner = newOwner(request.topic(), target.get(), who)
                .map(ScheduleOwner::text)
                .or(() -> valueOf(ScheduledRecords.OWNER, request));
        List<Change> changes = new ArrayList<>(request.changes());
        changes.removeIf(ScheduleRights::isOfOwner);
        changes.add(new Change(
                ScheduledRecords.OWNER,
                owner.isPresent() ? AlterTopicConfig.Operation.SET : AlterTopicConfig.Operation.DELETE,
                owner));
        return new AlterTopicConfig(request.topic(), changes, request.replace(), request.validateOnly());
    }

    private boolean isOrdinary(String topic) {
        return metadata.get()
                .topic(topic)
                .filter(found -> ScheduledRecords.targetOf(found.configs()).isEmpty())
                .isPresent();
    }

    private static boolean isOfOwner(Change change) {
        return change.name().equals(ScheduledRecords.OWNER);
    }

    private static Optional<String> valueOf(String setting, AlterTopicConfig request) {
        return request.changes().stream()
                .filter(change -> change.name().equals(setting) && change.operation() == AlterTopicConfig.Operation.SET)
                .flatMap(change -> change.value().stream())
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    /** Checks the client's permissions. Empty for a client that has all of them. */
    private static Optional<ScheduleOwner> newOwner(String topic, String target, Caller who) {
        for (Right right : ofOwner(topic, target)) {
            who.needs(right).authorizer().refuseIfOnlyByGroup(who.client(), right, who.kind(), "schedules");
        }
        return who.authorizer().hasAll(who.client()) ? Optional.empty() : Optional.of(ScheduleOwner.of(who.client()));
    }
}
