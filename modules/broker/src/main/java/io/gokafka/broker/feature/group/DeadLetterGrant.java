package io.gokafka.broker.feature.group;

import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.feature.contract.DeadLetterOwner;
import io.gokafka.broker.feature.contract.ShareGroupSetting;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.security.access.Authorizer;
import io.gokafka.broker.state.FeatureLevel;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps a group's dead letters from giving a user a right that the ACLs do not give. Runs on the broker that the user has asked. */
record DeadLetterGrant(Authorizer authorizer, ClusterImage image) {
    /**
     * Adds the {@link DeadLetterOwner} to a change that names a dead-letter topic or switches copies on.
     *
     * @throws RequestException {@code TOPIC_DENIED} when the user may not write to the dead-letter topic
     */
    AlterGroupConfig withOwner(AlterGroupConfig request, RequestContext client) {
        boolean hasAll = authorizer.hasAll(client);
        if (request.changes().stream().anyMatch(change -> change.name().equals(DeadLetterOwner.KEY))) {
            if (hasAll) {
                return request; // another broker passes the change on
            }
            throw new RequestException(ErrorCode.INVALID_CONFIG, "only brokers set " + DeadLetterOwner.KEY);
        }
        Optional<String> named = valueOf(ShareGroupSetting.DEAD_LETTER_TOPIC, request);
        if (named.isEmpty()
                && valueOf(ShareGroupSetting.DEAD_LETTER_COPY, request)
                        .filter(Boolean::parseBoolean)
                        .isEmpty()) {
            return request;
        }
        if (hasAll) {
            return plus(request, new Change(DeadLetterOwner.KEY, AlterTopicConfig.Operation.DELETE, Optional.empty()));
        }
        String topic = named.orElseGet(() -> image.groupConfigs()
                .getOrDefault(request.group(), Map.of())
                .getOrDefault(DeadLetter.TOPIC_SETTING, "")
                .strip());
        if (!topic.isEmpty()) {
            authorizer
                    .check(client, Right.topic(Operation.WRITE, topic), "AlterGroupConfig")
                    .ifPresent(refusal -> {
                        throw refusal.toException();
                    });
        }
        image.level().require(FeatureLevel.BROKER_CONFIGS, "settings of dead letters from others than super users");
        DeadLetterOwner owner = new DeadLetterOwner(
                client.session().user(), client.remote(), client.session().isByCertificate());
        return plus(
                request, new Change(DeadLetterOwner.KEY, AlterTopicConfig.Operation.SET, Optional.of(owner.text())));
    }

    private static Optional<String> valueOf(ShareGroupSetting setting, AlterGroupConfig request) {
        return request.changes().stream()
                .filter(change ->
                        change.name().equals(setting.key()) && change.operation() == AlterTopicConfig.Operation.SET)
                .flatMap(change -> change.value().stream())
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    private static AlterGroupConfig plus(AlterGroupConfig request, Change change) {
        return new AlterGroupConfig(
                request.group(),
                Stream.concat(request.changes().stream(), Stream.of(change)).toList(),
                request.replace(),
                request.validateOnly());
    }
}
