package io.gokafka.api.request;

import io.gokafka.api.security.ScramMechanism;
import java.util.List;
import java.util.Map;

/** Lists the users that have a password. For any broker. */
public record DescribeUsers() implements Request<DescribeUsers.Result> {
    /** The users, by name. */
    public record Result(List<User> users) implements Response {
        public Result {
            users = List.copyOf(users);
        }
    }

    /**
     * A user. Salts and keys are never told.
     *
     * @param name its name
     * @param iterations of each mechanism that it has a credential for
     * @param isSuper whether the broker that answers lets it do everything
     */
    public record User(String name, Map<ScramMechanism, Integer> iterations, boolean isSuper) {
        public User {
            iterations = Map.copyOf(iterations);
        }
    }
}
