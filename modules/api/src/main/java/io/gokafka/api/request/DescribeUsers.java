package io.gokafka.api.request;

import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Lists the users that have a password. */
public record DescribeUsers() implements Request<DescribeUsers.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The users, by name. */
    public record Result(List<User> users) implements Response {
        public Result {
            users = List.copyOf(users);
        }
    }

    /**
     * A user. Keys are never told.
     *
     * @param name its name
     * @param iterations of each mechanism that it has a credential for
     * @param isSuper whether the broker that answers lets it do everything
     * @param salts the salts of its credentials in Base64, which a SCRAM login shows to every client; none from a broker of an earlier version
     */
    public record User(
            String name, Map<ScramMechanism, Integer> iterations, boolean isSuper, Map<ScramMechanism, String> salts) {
        public User {
            iterations = Map.copyOf(iterations);
            salts = Map.copyOf(salts);
        }

        /** Without salts. */
        public User(String name, Map<ScramMechanism, Integer> iterations, boolean isSuper) {
            this(name, iterations, isSuper, Map.of());
        }

        /**
         * A password's credentials with this user's salts. They equal the stored ones if the password is the user's. See {@link
         * AlterUser#set}. Hashing takes some milliseconds.
         */
        public List<ScramCredential> credentialsOf(String password) {
            return salts.keySet().stream()
                    .filter(iterations::containsKey)
                    .sorted()
                    .map(mechanism -> {
                        byte[] salt = Base64.getDecoder().decode(salts.getOrDefault(mechanism, ""));
                        int rounds = iterations.getOrDefault(mechanism, 0);
                        return ScramCredential.ofSalted(
                                mechanism, rounds, salt, mechanism.salted(password, salt, rounds));
                    })
                    .toList();
        }
    }
}
