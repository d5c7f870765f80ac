package io.gokafka.broker.feature.group;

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
import io.gokafka.broker.security.access.Authorizer;
import io.gokafka.broker.state.FeatureLevel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Prevents a user from gaining access through a group's dead letters or topic list that the ACLs do not grant. Runs on the broker that received the
 * request.
 */
record DeadLetterGrant(Authorizer authorizer, FeatureLevel level) {
    private static final String REQUEST = "AlterGroupConfig";
    private static final String WORK = "dead letters";

    /**
     * Adds the {@link DeadLetterOwner} to a change that sets a dead-letter topic or enables record copies.
     *
     * @param stored the group's settings before the change
     * @throws RequestException {@code TOPIC_DENIED} if the user may not write to the dead-letter topic or read one of the queue's topics
     */
    AlterGroupConfig withOwner(AlterGroupConfig request, Map<String, String> stored, RequestContext client) {
        if (request.changes().stream().anyMatch(change -> DeadLetterOwner.isKey(change.name()))) {
            if (authorizer.hasAll(client)) {
                return request; // forwarded by another broker
            }
            throw new RequestException(ErrorCode.INVALID_CONFIG, "only brokers can set dead-letter owners");
        }
        // A redrive trusts dead letters from every topic in which the group has state.
        ShareGroupSetting.topics(
                        valueOf(ShareGroupSetting.QUEUE_TOPICS, request).orElse(""))
                .forEach(name -> require(client, Right.topic(Operation.READ, name)));
        // The queue's topics decide whose records may reach the dead-letter topic.
        String kept = request.replace() || changes(ShareGroupSetting.DEAD_LETTER_TOPIC, request)
                ? ""
                : stored.getOrDefault(ShareGroupSetting.DEAD_LETTER_TOPIC.key(), "")
                        .strip();
        if (!kept.isEmpty() && changes(ShareGroupSetting.QUEUE_TOPICS, request)) {
            require(client, Right.topic(Operation.WRITE, kept));
        }
        AlterGroupConfig owned = request;
        List<String> listed = ShareGroupSetting.topics(
                request.replace() || changes(ShareGroupSetting.QUEUE_TOPICS, request)
                        ? valueOf(ShareGroupSetting.QUEUE_TOPICS, request).orElse("")
                        : stored.getOrDefault(ShareGroupSetting.QUEUE_TOPICS.key(), ""));
        Optional<String> topic = valueOf(ShareGroupSetting.DEAD_LETTER_TOPIC, request);
        if (topic.isPresent()) {
            require(client, Right.topic(Operation.WRITE, topic.get()));
            authorizer.refuseIfOnlyByGroup(client, Right.topic(Operation.WRITE, topic.get()), REQUEST, WORK);
            requireSameWithoutGroups(client, Operation.DESCRIBE, listed);
            owned = plus(owned, ownerOf(ShareGroupSetting.DEAD_LETTER_TOPIC, client));
        }
        boolean copies = valueOf(ShareGroupSetting.DEAD_LETTER_COPY, request)
                .filter(Boolean::parseBoolean)
                .isPresent();
        if (copies) {
            requireSameWithoutGroups(client, Operation.READ, listed);
            owned = plus(owned, ownerOf(ShareGroupSetting.DEAD_LETTER_COPY, client));
        }
        // The previous release rejects this owner's key.
        if (changes(ShareGroupSetting.QUEUE_TOPICS, request) && level.includes(FeatureLevel.REMOVALS)) {
            boolean mayHoldAll =
                    listed.stream().allMatch(name -> DeadLetterOwner.mayHoldRetention(authorizer, client, name));
            if (!mayHoldAll) {
                owned = plus(owned, ownerOf(ShareGroupSetting.QUEUE_TOPICS, client));
            } else if (!request.replace()
                    && DeadLetterOwner.of(ShareGroupSetting.QUEUE_TOPICS, stored)
                            .isPresent()) {
                owned = plus(owned, noOwner(ShareGroupSetting.QUEUE_TOPICS));
            }
        }
        return owned;
    }

    /**
     * An owner has no user groups, so a grant to a group would be missing later, and a denial would be bypassed. A denial on any topic
     * counts, because members can read topics that the queue does not list.
     */
    private void requireSameWithoutGroups(RequestContext client, Operation operation, List<String> listed) {
        listed.forEach(name -> authorizer.refuseIfOnlyByGroup(client, Right.topic(operation, name), REQUEST, WORK));
        if (authorizer.decisiveGroupAcls(client, operation).stream()
                .anyMatch(acl -> !acl.allows() || listed.isEmpty())) {
            throw new RequestException(
                    ErrorCode.TOPIC_DENIED,
                    WORK + " outlive a token, but the token's groups determine which topics this user can "
                            + operation.text()
                            + ": grant the same ACLs directly to the user, or make the change as a user without groups");
        }
    }

    private void require(RequestContext client, Right right) {
        authorizer.check(client, right, REQUEST).ifPresent(rejection -> {
            throw rejection.toException();
        });
    }

    private Change ownerOf(ShareGroupSetting setting, RequestContext client) {
        if (authorizer.hasAll(client)) {
            return noOwner(setting);
        }
        DeadLetterOwner owner = new DeadLetterOwner(
                client.session().user(), client.remote(), client.session().isByCertificate());
        return new Change(DeadLetterOwner.keyOf(setting), AlterTopicConfig.Operation.SET, Optional.of(owner.text()));
    }

    private static Change noOwner(ShareGroupSetting setting) {
        return new Change(DeadLetterOwner.keyOf(setting), AlterTopicConfig.Operation.DELETE, Optional.empty());
    }

    private static boolean changes(ShareGroupSetting setting, AlterGroupConfig request) {
        return request.changes().stream().anyMatch(change -> change.name().equals(setting.key()));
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
