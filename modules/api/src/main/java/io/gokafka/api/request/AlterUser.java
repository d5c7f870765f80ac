package io.gokafka.api.request;

import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import java.util.List;
import java.util.Optional;

/**
 * Creates a user, changes their password or deletes them. A user exists as long as they have a credential. Fails with {@code UNSUPPORTED}
 * if security is disabled.
 *
 * @param name 1 to 255 characters, with no control characters
 * @param set credentials that replace those of the same mechanisms. Replacing one credential removes the other, which still has the old
 *     password, unless the previous call has just set it. Given two credentials for one mechanism, the broker stores the later one; but if
 *     either is already stored, the password is unchanged and the user's sessions continue ({@link DescribeUsers.User#credentialsOf})
 * @param remove the mechanisms whose credentials to remove, which also removes the password. Only SCRAM-SHA-256 can be removed on its own,
 *     and only if no call has set both together. Fails with {@code UNKNOWN_USER} if the user has none of them
 * @param exists whether the user must already exist ({@code UNKNOWN_USER}) or must not ({@code USER_EXISTS}); empty if either is fine
 */
public record AlterUser(String name, List<ScramCredential> set, List<ScramMechanism> remove, Optional<Boolean> exists)
        implements Request<AlterUser.Result> {
    public AlterUser {
        set = List.copyOf(set);
        remove = List.copyOf(remove);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The change is durable. Sessions that used a removed credential end within seconds. */
    public record Result() implements Response {}
}
