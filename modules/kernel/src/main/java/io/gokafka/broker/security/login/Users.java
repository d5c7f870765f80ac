package io.gokafka.broker.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ValueMistakes;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.api.security.Session;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.Password;
import io.gokafka.broker.metadata.SecurityImage;
import io.gokafka.broker.text.Printable;
import io.gokafka.common.file.FileErrors;
import io.gokafka.common.text.TextFiles;
import io.gokafka.common.thread.CryptoThreads;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The users that have passwords, from both the metadata and the initial users file. Thread-safe. */
public final class Users {
    private final Map<String, List<ScramCredential>> initial;
    private final Supplier<ClusterImage> image;
    private final LongSupplier nanos;
    private final CheckedPasswords checked = new CheckedPasswords();

    /** The sessions that some client still holds. Guarded by itself. */
    private final Set<PasswordSession> sessions = Collections.newSetFromMap(new WeakHashMap<>());

    /** The session that the next authentication will share, by user and mechanism. Guarded by {@link #sessions}. */
    private final Map<String, WeakReference<PasswordSession>> shared = new HashMap<>();

    private final ReentrantLock reviewing = new ReentrantLock();

    private record Imitation(SecurityImage of, Decoys decoys) {}

    private volatile @Nullable Imitation imitation;

    /** The image that {@link #reviewSessions} last processed, or null if it must review the sessions again. */
    private final AtomicReference<@Nullable SecurityImage> reviewed = new AtomicReference<>();

    /** Creates an instance from the initial users and the source of the others. */
    public Users(Map<String, List<ScramCredential>> initial, Supplier<ClusterImage> image) {
        this(initial, image, System::nanoTime);
    }

    Users(Map<String, List<ScramCredential>> initial, Supplier<ClusterImage> image, LongSupplier nanos) {
        this.initial = initial;
        this.image = image;
        this.nanos = nanos;
    }

    /**
     * Reads a file in which each line has a name, a space and a {@linkplain ScramCredential#encoded credential}.
     *
     * @throws ConfigException if the file is unusable
     */
    public static Map<String, List<ScramCredential>> read(Path file) {
        try {
            return TextFiles.readLines(file).stream()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .collect(Collectors.groupingBy(
                            Users::nameOf,
                            Collectors.mapping(
                                    line -> ScramCredential.parse(line.substring(line.lastIndexOf(' ') + 1)),
                                    Collectors.toUnmodifiableList())));
        } catch (IllegalArgumentException e) {
            throw new ConfigException("initial-users-file " + file + " has an invalid line: " + e.getMessage());
        } catch (IOException e) {
            throw new ConfigException("cannot read initial-users-file " + file + ": " + FileErrors.explain(e));
        }
    }

    private static String nameOf(String line) {
        int blank = line.lastIndexOf(' ');
        if (blank < 0) {
            throw new IllegalArgumentException("expected a username and a credential, separated by a space");
        }
        return line.substring(0, blank).strip();
    }

    /** A user's credentials; empty if there is no such user. */
    public List<ScramCredential> credentials(String name) {
        return password(name).credentials();
    }

    private Password password(String name) {
        return image.get().security().password(name, initial(name));
    }

    /** Whether a user was deleted and has not been recreated. */
    public boolean isDeleted(String name) {
        return image.get().security().isDeleted(name, initial(name));
    }

    /**
     * Why a deletion has invalidated a user's certificate or token, if it has.
     *
     * @param kind "certificate" or "token"
     */
    Optional<String> revocation(String name, String kind, Instant issued) {
        SecurityImage security = image.get().security();
        if (security.isDeleted(name, initial(name))) {
            return Optional.of("user '" + Printable.text(name)
                    + "' was deleted; an administrator can recreate it with 'gokafka users create'");
        }
        Long deleted = security.deletions().get(name);
        return deleted == null || issued.isAfter(Instant.ofEpochMilli(deleted))
                ? Optional.empty()
                : Optional.of("user '" + Printable.text(name) + "' was deleted at " + Instant.ofEpochMilli(deleted)
                        + ", and this " + kind + " is not dated after that; get a new one");
    }

    /** A user's credentials from the initial users file. */
    public List<ScramCredential> initial(String name) {
        return initial.getOrDefault(name, List.of());
    }

    /** The names of all users, sorted. */
    public List<String> names() {
        return Stream.concat(initial.keySet().stream(), image.get().security().users().keySet().stream())
                .filter(name -> !credentials(name).isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    /** The credential that a SCRAM exchange is checked against. An unknown user gets a decoy, so responses do not reveal who exists. */
    ScramCredential toCheck(String name, ScramMechanism mechanism) {
        Password password = password(name);
        byte[] secret = image.get()
                .secret()
                .map(ofCluster -> ofCluster.derive("decoy " + name))
                .orElseGet(() -> ScramMechanism.SHA_256.hash(name.getBytes(UTF_8)));
        // Computed for every user, so that timing does not reveal it either.
        ScramCredential decoy = decoys().of(mechanism, password.credentials(), secret);
        return password.credential(mechanism).orElse(decoy);
    }

    @SuppressWarnings("ReferenceEquality") // the image is the same object until it changes
    private Decoys decoys() {
        SecurityImage now = image.get().security();
        Imitation known = imitation;
        if (known == null || known.of() != now) {
            known = new Imitation(
                    now,
                    new Decoys(names().stream()
                            .flatMap(name -> credentials(name).stream())
                            .toList()));
            imitation = known;
        }
        return known.decoys();
    }

    /**
     * Authenticates with a cleartext password. An unknown user's password is not hashed, which {@link Slowdown} hides with a pause.
     *
     * @param host the client's IP address; addresses, and the users at each address, take turns hashing
     * @throws Refusal if the password is wrong
     * @throws RequestException if too many passwords are queued for hashing
     */
    Session login(String name, String password, String host) {
        Password stored = password(name);
        ScramCredential credential =
                fitting(stored.newest(), password, List.of(host, name)).orElseThrow(() -> wrong(name, password));
        PasswordSession session = session(name, credential, stored);
        session.learn(password);
        if (!password(name).equals(stored)) {
            reviewed.set(null); // the review of this change may have missed the session
        }
        return session;
    }

    /**
     * Authenticates with a SCRAM proof for a credential.
     *
     * @throws RequestException if the credential has been replaced since the exchange started
     */
    Session login(String name, ScramCredential credential) {
        Password stored = password(name);
        if (!stored.credentials().contains(credential)) {
            throw changedDuringLogin();
        }
        return session(name, credential, stored);
    }

    /**
     * A proof based on the salt of a decoy or a replaced credential fails even with the correct password, and clients never retry a wrong
     * password.
     */
    void checkUnchanged(String name, List<ScramCredential> before) {
        if (!credentials(name).equals(before)) {
            throw changedDuringLogin();
        }
    }

    private static RequestException changedDuringLogin() {
        return new RequestException(ErrorCode.UNAVAILABLE, "the password was changed during authentication; try again");
    }

    private Optional<ScramCredential> fitting(List<ScramCredential> credentials, String password, List<String> source) {
        return checked.fitting(credentials, password, task -> CryptoThreads.PASSWORDS.call(source, task));
    }

    /** The log distinguishes an unknown user from a wrong password, but the client's message does not. */
    Refusal wrong(String name) {
        return new Refusal(
                "invalid username or password", credentials(name).isEmpty() ? "unknown user" : "wrong password");
    }

    /** The advice depends only on what the client has sent. */
    private Refusal wrong(String name, String password) {
        Refusal refusal = wrong(name);
        return ValueMistakes.quotes(password)
                .or(() -> ValueMistakes.quotes(name))
                .map(advice -> new Refusal(refusal.getMessage() + "; " + advice, refusal.reason()))
                .orElse(refusal);
    }

    private PasswordSession session(String name, ScramCredential credential, Password stored) {
        String key = credential.mechanism() + " " + name;
        synchronized (sessions) {
            WeakReference<PasswordSession> known = shared.get(key);
            PasswordSession session = known == null ? null : known.get();
            if (session == null || !session.isOf(credential, stored.generation())) {
                session = new PasswordSession(name, credential, stored.generation(), () -> password(name), nanos);
                sessions.add(session);
                shared.put(key, new WeakReference<>(session));
            }
            return session;
        }
    }

    /**
     * Ends the sessions whose cleartext password no longer matches. May block if users have changed, and otherwise returns immediately.
     */
    @SuppressWarnings("ReferenceEquality") // the image is the same object until it changes
    public void reviewSessions() {
        reviewing.lock();
        try {
            SecurityImage now = image.get().security();
            if (reviewed.getAndSet(now) != now) {
                openSessions()
                        .forEach(session -> session.review(
                                (credentials, password) -> fitting(credentials, password, List.of("sessions"))));
            }
        } catch (RequestException _) {
            reviewed.set(null); // the hashing queue is full, so the next call retries
        } finally {
            reviewing.unlock();
        }
    }

    private List<PasswordSession> openSessions() {
        synchronized (sessions) {
            shared.values().removeIf(session -> session.refersTo(null));
            return List.copyOf(sessions);
        }
    }
}
