package io.gokafka.api.request;

import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import java.util.List;
import java.util.Optional;

/**
 * Creates a user, changes the user's password, or deletes the user. A user exists while it has a credential. Fails with {@code UNSUPPORTED}
 * where security is off.
 *
 * @param name 1 to 255 characters, none of them a control character
 * @param set credentials that replace those of the same mechanisms. Replacing one credential removes the other one, which has the old
 *     password, unless the previous call has just set the other one. Of two credentials for one mechanism, the later one is stored; but if
 *     either is stored already, the password is unchanged and the user's sessions go on ({@link DescribeUsers.User#credentialsOf})
 * @param remove mechanisms whose credentials are removed, and the password with them: only SCRAM-SHA-256 can be removed alone, if no call
 *     has set both together. {@code UNKNOWN_USER} when the user has none of them
 * @param exists whether the user must exist ({@code UNKNOWN_USER}) or must not ({@code USER_EXISTS}); empty when either is fine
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

    /** The change is durable. Sessions with a credential that is gone end within seconds. */
    public record Result() implements Response {}
}
