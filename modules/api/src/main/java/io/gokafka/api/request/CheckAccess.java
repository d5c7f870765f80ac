package io.gokafka.api.request;

import io.gokafka.api.security.Right;
import java.util.List;

/**
 * Checks whether a user has a permission, and explains why. Fails with {@code SECURITY_DISABLED} if security is disabled.
 *
 * @param user the user's name
 * @param host the IP address that the user connects from; with {@code *}, only ACLs for all hosts apply
 * @param right the permission to check
 * @param groups the identity provider groups in the user's token
 */
public record CheckAccess(String user, String host, Right right, List<String> groups)
        implements Request<CheckAccess.Result> {
    public CheckAccess {
        groups = List.copyOf(groups);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The decision.
     *
     * @param allowed whether the user has the permission
     * @param reason a human-readable description of the deciding ACL, or of the missing one
     */
    public record Result(boolean allowed, String reason) implements Response {}
}
