package io.gokafka.broker.feature.contract;

import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.Session;
import java.util.Map;
import java.util.Optional;

/**
 * The user who has last chosen a group's dead-letter topic, or switched its copies on. Dead letters are written with that user's rights. A group
 * has no owner when that user had all rights, or when an earlier version stored the settings.
 *
 * @param remote the address from which the user has made the change, for the ACLs that name a host
 */
public record DeadLetterOwner(String user, String remote, boolean isByCertificate) implements Session {
    /** The key among the group's stored settings. Clients neither see nor set it. */
    public static final String KEY = "errors.deadletterqueue.owner";

    /** The owner in a group's stored settings. */
    public static Optional<DeadLetterOwner> in(Map<String, String> settings) {
        return Optional.ofNullable(settings.get(KEY))
                .map(text -> text.split("\n", 3))
                .filter(parts -> parts.length == 3)
                .map(parts -> new DeadLetterOwner(parts[2], parts[1], Boolean.parseBoolean(parts[0])));
    }

    /** The stored form. */
    public String text() {
        return isByCertificate + "\n" + remote + "\n" + user;
    }

    /** The client whose rights count. */
    public RequestContext context() {
        return new RequestContext("", remote).with(this);
    }
}
