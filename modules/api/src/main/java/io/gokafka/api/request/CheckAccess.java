package io.gokafka.api.request;

import io.gokafka.api.security.Right;
import java.util.List;

/**
 * Asks whether a user has a right, and why. Fails with {@code SECURITY_DISABLED} where security is off.
 *
 * @param user the user's name
 * @param host the IP address that it connects from; with {@code *}, only rules for all hosts count
 * @param right what it wants to do
 * @param groups the groups of the identity provider that the user's token names
 */
public record CheckAccess(String user, String host, Right right, List<String> groups)
        implements Request<CheckAccess.Result> {
    public CheckAccess {
        groups = List.copyOf(groups);
    }

    /** For a user without groups. */
    public CheckAccess(String user, String host, Right right) {
        this(user, host, right, List.of());
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The verdict.
     *
     * @param allowed whether it has the right
     * @param reason for people: the rule that decides, or the one that is missing
     */
    public record Result(boolean allowed, String reason) implements Response {}
}
