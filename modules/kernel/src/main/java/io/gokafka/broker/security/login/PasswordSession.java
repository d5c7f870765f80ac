package io.gokafka.broker.security.login;

import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.Session;
import io.gokafka.broker.metadata.Password;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The session shared by all clients that authenticated with the same credential. It lasts as long as the user has that password.
 *
 * <p>Kafka's admin client may replace the credential with one that has the same password and a new salt. If a client has sent the password
 * in cleartext, {@link #review} checks it against the new credential. SCRAM never reveals the password, so SCRAM clients must
 * reauthenticate.
 *
 * <p>Threading: thread-safe. Only {@link #review} blocks.
 */
final class PasswordSession implements Session {
    /** How long a script that sets both mechanisms in two calls has for the second call. */
    private static final Duration SECOND_CALL = Duration.ofSeconds(30);

    /** A session that is neither confirmed nor replaced ends after this time. */
    private static final Duration MAX_DOUBT = Duration.ofMinutes(10);

    private static final Optional<String> GONE = Optional.of("the user was deleted or its password was changed");

    private final String user;
    private final Supplier<Password> stored;
    private final LongSupplier nanos;
    private final long generation;
    private volatile ScramCredential credential;
    private volatile @Nullable String clearText;
    private volatile boolean hasEnded;

    /** When the credential was first seen to be replaced. */
    private volatile @Nullable Long replacedAt;

    PasswordSession(
            String user, ScramCredential credential, long generation, Supplier<Password> stored, LongSupplier nanos) {
        this.user = user;
        this.credential = credential;
        this.generation = generation;
        this.stored = stored;
        this.nanos = nanos;
    }

    @Override
    public String user() {
        return user;
    }

    /** Whether a new authentication with this credential can share the session. */
    boolean isOf(ScramCredential other, long otherGeneration) {
        return !hasEnded && credential.equals(other) && generation == otherGeneration;
    }

    /** Remembers a password that a client has sent and that matches the credential. */
    void learn(String password) {
        clearText = password;
    }

    @Override
    public Optional<String> ended() {
        Password now = stored.get();
        if (!hasEnded && !now.credentials().contains(credential) && isLost(now)) {
            end();
        }
        return hasEnded ? GONE : Optional.empty();
    }

    private boolean isLost(Password now) {
        if (now.credentials().isEmpty() || now.generation() != generation) {
            return true;
        }
        if (clearText != null) {
            return false; // review() decides
        }
        if (now.change().isEmpty()) {
            return true; // a record from an early release does not say how the password was set
        }
        return now.credential(credential.mechanism()).isPresent()
                ? isReplacedFor(MAX_DOUBT)
                : !now.awaitsOther() || isReplacedFor(SECOND_CALL);
    }

    private boolean isReplacedFor(Duration time) {
        long now = nanos.getAsLong();
        Long since = replacedAt;
        if (since == null) {
            replacedAt = now;
            return false;
        }
        return now - since > time.toNanos();
    }

    @Override
    public boolean needsNewLogin() {
        ScramCredential own = credential;
        return clearText == null
                && stored.get()
                        .credential(own.mechanism())
                        .filter(now -> !now.equals(own))
                        .isPresent();
    }

    /**
     * If the session's credential has been replaced, checks the cleartext password against the new ones, which takes a few milliseconds.
     *
     * @param fitting finds the credential that a password matches
     */
    void review(BiFunction<List<ScramCredential>, String, Optional<ScramCredential>> fitting) {
        String password = clearText;
        Password now = stored.get();
        if (password != null && ended().isEmpty() && !now.credentials().contains(credential)) {
            fitting.apply(now.newest(), password).ifPresentOrElse(next -> credential = next, this::end);
        }
    }

    private void end() {
        hasEnded = true;
        clearText = null;
    }
}
