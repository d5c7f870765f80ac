package io.gokafka.client;

import io.gokafka.api.config.ConfigException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * A token that a virtual thread renews halfway through its lifetime, for as long as a client holds this object. Thread-safe; {@link #get}
 * never blocks.
 */
final class RenewedToken implements Supplier<String> {
    /** The lifetime assumed for a token whose source does not give one. */
    static final Duration DEFAULT_LIFETIME = Duration.ofMinutes(1);

    private static final System.Logger LOG = System.getLogger(RenewedToken.class.getName());
    private static final long MIN_PAUSE_MILLIS = 500;
    private static final long MAX_PAUSE_MILLIS = 3_600_000;
    private static final long RETRY_MILLIS = 5_000;

    record Token(String text, Duration lifetime) {
        long pauseMillis() {
            return Math.clamp(lifetime.toMillis() / 2, MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
        }

        @Override
        public String toString() {
            return "hidden";
        }
    }

    private volatile String text;

    private RenewedToken(String text) {
        this.text = text;
    }

    /** Blocks until the first token arrives. The source may throw {@link ConfigException}. */
    static RenewedToken of(Supplier<Token> source) {
        Token first = source.get();
        RenewedToken token = new RenewedToken(first.text());
        WeakReference<RenewedToken> held = new WeakReference<>(token);
        Thread.ofVirtual().name("gokafka-token").start(() -> {
            try {
                Thread.sleep(first.pauseMillis());
                while (!held.refersTo(null)) {
                    Thread.sleep(renew(held, source));
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
        return token;
    }

    /** Returns the time until the next renewal. After a failure the old token is kept, because it is still valid for a while. */
    private static long renew(WeakReference<RenewedToken> held, Supplier<Token> source) {
        try {
            Token next = source.get();
            RenewedToken token = held.get();
            if (token != null && !next.text().isEmpty()) {
                token.text = next.text();
            }
            return next.pauseMillis();
        } catch (ConfigException e) {
            LOG.log(System.Logger.Level.WARNING, "Failed to renew the token: {0}", e.getMessage());
            return RETRY_MILLIS;
        }
    }

    @Override
    public String get() {
        return text;
    }
}
