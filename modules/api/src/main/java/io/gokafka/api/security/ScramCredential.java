package io.gokafka.api.security;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * What a broker stores instead of a password, which is enough to verify a login but not to perform one. Do not modify the arrays.
 *
 * @param mechanism the hash function
 * @param iterations 4,096 to 16,384, as in Apache Kafka
 * @param salt 1 to 1,024 bytes
 * @param storedKey the {@code StoredKey} of RFC 5802
 * @param serverKey its {@code ServerKey}
 */
public record ScramCredential(
        ScramMechanism mechanism, int iterations, byte[] salt, byte[] storedKey, byte[] serverKey) {
    /** The iteration count that {@link #allOf} uses, which is also the minimum. */
    public static final int ITERATIONS = 4096;

    /** A good length for a salt of random bytes. */
    public static final int SALT_BYTES = 24;

    private static final int MAX_ITERATIONS = 16_384;
    private static final int MAX_SALT_BYTES = 1024;

    /** Throws {@link IllegalArgumentException} when a part is out of range. */
    public ScramCredential {
        if (iterations < ITERATIONS || iterations > MAX_ITERATIONS) {
            throw new IllegalArgumentException(iterations + " iterations is out of range: must be between " + ITERATIONS
                    + " and " + MAX_ITERATIONS);
        }
        if (salt.length == 0 || salt.length > MAX_SALT_BYTES) {
            throw new IllegalArgumentException("salt must be 1 to " + MAX_SALT_BYTES + " bytes, not " + salt.length);
        }
        if (storedKey.length != mechanism.length() || serverKey.length != mechanism.length()) {
            throw new IllegalArgumentException(mechanism.saslName() + " keys must be " + mechanism.length() + " bytes");
        }
    }

    /** Derives a password's credentials for all mechanisms, each with a new salt. */
    public static List<ScramCredential> allOf(String password, SecureRandom random) {
        List<ScramCredential> all = new ArrayList<>();
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            byte[] salt = textSalt(random);
            all.add(ofSalted(mechanism, ITERATIONS, salt, mechanism.salted(password, salt, ITERATIONS)));
        }
        return List.copyOf(all);
    }

    /** A salt of 130 bits in base 36, like those of Kafka's Java client, so that it does not reveal which tool created the user. */
    private static byte[] textSalt(SecureRandom random) {
        return new BigInteger(130, random).toString(Character.MAX_RADIX).getBytes(StandardCharsets.US_ASCII);
    }

    /** Derives a credential from a salted password, which is what Kafka's admin client sends. */
    public static ScramCredential ofSalted(ScramMechanism mechanism, int iterations, byte[] salt, byte[] salted) {
        return new ScramCredential(
                mechanism,
                iterations,
                salt,
                mechanism.hash(mechanism.hmac(salted, "Client Key")),
                mechanism.hmac(salted, "Server Key"));
    }

    /** Parses the output of {@link #encoded}. The {@link IllegalArgumentException} for malformed text does not quote it. */
    public static ScramCredential parse(String text) {
        String[] parts = text.split("[$:]", -1);
        Optional<ScramMechanism> mechanism = ScramMechanism.named(parts[0]);
        if (parts.length != 5 || mechanism.isEmpty() || !parts[1].matches("\\d{1,9}")) {
            throw new IllegalArgumentException(
                    "a credential must have the form SCRAM-SHA-512$ITERATIONS:SALT$STORED_KEY:SERVER_KEY");
        }
        Base64.Decoder base64 = Base64.getDecoder();
        return new ScramCredential(
                mechanism.get(),
                Integer.parseInt(parts[1]),
                base64.decode(parts[2]),
                base64.decode(parts[3]),
                base64.decode(parts[4]));
    }

    /** The whole credential in the format of RFC 5803. Keep it secret, because it allows offline password guessing. */
    public String encoded() {
        Base64.Encoder base64 = Base64.getEncoder();
        return mechanism.saslName() + "$" + iterations + ":" + base64.encodeToString(salt) + "$"
                + base64.encodeToString(storedKey) + ":" + base64.encodeToString(serverKey);
    }

    /** Whether this credential was derived from the password. A wrong password takes as long to check as the right one. */
    public boolean matches(String password) {
        return equals(ofSalted(mechanism, iterations, salt, mechanism.salted(password, salt, iterations)));
    }

    /** The keys depend on all other parts. */
    @Override
    public boolean equals(Object other) {
        return other instanceof ScramCredential that
                && MessageDigest.isEqual(storedKey, that.storedKey)
                && MessageDigest.isEqual(serverKey, that.serverKey);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(storedKey);
    }

    /** Omits the keys, because the result may be logged. */
    @Override
    public String toString() {
        return mechanism.saslName();
    }
}
