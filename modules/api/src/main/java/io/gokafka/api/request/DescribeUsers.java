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

    /** The users, sorted by name. */
    public record Result(List<User> users) implements Response {
        public Result {
            users = List.copyOf(users);
        }
    }

    /**
     * A user. Keys are never returned.
     *
     * @param name the user's name
     * @param iterations the iteration count of each mechanism that the user has a credential for
     * @param isSuper whether the user is a superuser on the responding broker
     * @param salts the credentials' salts in Base64, which a SCRAM login reveals to any client
     */
    public record User(
            String name, Map<ScramMechanism, Integer> iterations, boolean isSuper, Map<ScramMechanism, String> salts) {
        public User {
            iterations = Map.copyOf(iterations);
            salts = Map.copyOf(salts);
        }

        /**
         * Derives credentials from a password and this user's salts. They equal the stored ones if the password is correct; see {@link
         * AlterUser#set}. Hashing takes a few milliseconds.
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
