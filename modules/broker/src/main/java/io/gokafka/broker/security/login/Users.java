package io.gokafka.broker.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.api.security.Session;
import io.gokafka.api.tls.CryptoThreads;
import io.gokafka.broker.metadata.ClusterImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The users that have passwords: those of the metadata, and the initial ones of a file. Safe for use by several threads. */
public final class Users {
    private final Map<String, List<ScramCredential>> initial;
    private final Supplier<ClusterImage> image;
    private final CheckedPasswords checked = new CheckedPasswords();

    /** Takes the initial users, and where the others are. */
    public Users(Map<String, List<ScramCredential>> initial, Supplier<ClusterImage> image) {
        this.initial = initial;
        this.image = image;
    }

    /**
     * Reads a file whose lines are a name, a blank and a {@linkplain ScramCredential#encoded credential}.
     *
     * @throws ConfigException when it cannot be used
     */
    public static Map<String, List<ScramCredential>> read(Path file) {
        try (Stream<String> lines = Files.lines(file)) {
            return lines.map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .collect(Collectors.groupingBy(
                            Users::nameOf,
                            Collectors.mapping(
                                    line -> ScramCredential.parse(line.substring(line.lastIndexOf(' ') + 1)),
                                    Collectors.toUnmodifiableList())));
        } catch (IllegalArgumentException e) {
            throw new ConfigException("initial-users-file " + file + " has a wrong line: " + e.getMessage());
        } catch (IOException | UncheckedIOException e) {
            throw new ConfigException("initial-users-file " + file + " cannot be read: " + e);
        }
    }

    private static String nameOf(String line) {
        int blank = line.lastIndexOf(' ');
        if (blank < 0) {
            throw new IllegalArgumentException("a line has a name, a blank and a credential");
        }
        return line.substring(0, blank).strip();
    }

    /** A user's credentials; none when there is no such user. */
    public List<ScramCredential> credentials(String name) {
        return image.get().security().users().getOrDefault(name, initial(name));
    }

    /** A user's credentials in the file. */
    public List<ScramCredential> initial(String name) {
        return initial.getOrDefault(name, List.of());
    }

    /** The names of all, sorted. */
    public List<String> names() {
        return Stream.concat(initial.keySet().stream(), image.get().security().users().keySet().stream())
                .filter(name -> !credentials(name).isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * What a login is checked against. An unknown user gets a credential that no password fits, with a salt that is the same each time and
     * on each broker. So neither the answers nor their time tell who exists.
     */
    ScramCredential toCheck(String name, ScramMechanism mechanism) {
        String seed = mechanism.saslName() + " " + name;
        byte[] salt = image.get()
                .secret()
                .map(secret -> secret.derive(seed))
                .orElseGet(() -> mechanism.hash(seed.getBytes(UTF_8)));
        byte[] noKey = new byte[mechanism.length()];
        ScramCredential decoy = new ScramCredential(
                mechanism, ScramCredential.ITERATIONS, Arrays.copyOf(salt, ScramCredential.SALT_BYTES), noKey, noKey);
        return credentials(name).stream()
                .filter(each -> each.mechanism() == mechanism)
                .findFirst()
                .orElse(decoy);
    }

    /**
     * The credential that a password fits. All mechanisms are tried, so that the time does not tell which ones the user has.
     *
     * @throws Refusal when there is none
     * @throws RequestException when too many passwords wait to be checked
     */
    ScramCredential check(String name, String password) {
        // A remembered password waits in the queue, too. An answer ahead of the queue would let guesses go without
        // their hashing.
        return CryptoThreads.PASSWORDS.call(() -> {
            List<ScramCredential> all = Arrays.stream(ScramMechanism.values())
                    .map(mechanism -> toCheck(name, mechanism))
                    .toList();
            return checked.fitting(all, password, () -> hashAndCompare(name, password, all));
        });
    }

    private ScramCredential hashAndCompare(String name, String password, List<ScramCredential> all) {
        List<ScramCredential> fitting =
                all.stream().filter(each -> each.isOf(password)).toList();
        if (fitting.isEmpty()) {
            throw wrong(name);
        }
        return fitting.getLast();
    }

    /** The log tells an unknown user from a wrong password. The client is not told. */
    Refusal wrong(String name) {
        return new Refusal(
                "the user's name or the password is wrong",
                credentials(name).isEmpty() ? "there is no such user" : "wrong password");
    }

    /** A session that lasts while the user has this credential. */
    Session session(String name, ScramCredential credential) {
        return new Session() {
            @Override
            public String user() {
                return name;
            }

            @Override
            public Optional<String> ended() {
                return credentials(name).contains(credential)
                        ? Optional.empty()
                        : Optional.of("the user was deleted, or its password was changed");
            }
        };
    }
}
