package io.gokafka.broker.feature.contract;

import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.api.security.Session;
import io.gokafka.broker.security.access.Authorizer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The user who last chose a group's dead-letter topic or enabled record copying. Dead letters are written with that user's permissions. A
 * queue's topic list has an owner if that user could not alter the topics' retention. A
 * setting has no owner if the user had all permissions, or if it was stored before owners were recorded.
 *
 * @param remote the address from which the user made the change, for ACLs that name a host
 */
public record DeadLetterOwner(String user, String remote, boolean isByCertificate) implements Session {
    /** The settings that have an owner. Each has its own, so a user who changes one does not vouch for the other. */
    public static final List<ShareGroupSetting> OWNED = List.of(
            ShareGroupSetting.DEAD_LETTER_TOPIC, ShareGroupSetting.DEAD_LETTER_COPY, ShareGroupSetting.QUEUE_TOPICS);

    /** The key under which the owner is stored in the group's settings. Clients can neither see nor set it. */
    public static String keyOf(ShareGroupSetting setting) {
        return setting.key() + ".owner";
    }

    /** Whether a name is an owner's key. */
    public static boolean isKey(String name) {
        return OWNED.stream().anyMatch(setting -> keyOf(setting).equals(name));
    }

    /** The owner of one of a group's stored settings. */
    public static Optional<DeadLetterOwner> of(ShareGroupSetting setting, Map<String, String> settings) {
        return Optional.ofNullable(settings.get(keyOf(setting)))
                .map(text -> text.split("\n", 3))
                .filter(parts -> parts.length == 3)
                .map(parts -> new DeadLetterOwner(parts[2], parts[1], Boolean.parseBoolean(parts[0])));
    }

    /** Whether a user could choose a topic's retention, and so may have it wait for a queue. */
    public static boolean mayHoldRetention(Authorizer authorizer, RequestContext user, String topic) {
        return authorizer.mode() == SecurityMode.OFF
                || authorizer.has(user, Right.topic(Operation.ALTER_CONFIGS, topic))
                || authorizer.has(user, Right.topic(Operation.CREATE, topic))
                || authorizer.has(user, Right.cluster(Operation.CREATE));
    }

    /** The stored form. */
    public String text() {
        return isByCertificate + "\n" + remote + "\n" + user;
    }

    /** The client whose permissions apply. */
    public RequestContext context() {
        return new RequestContext("", remote).with(this);
    }
}
