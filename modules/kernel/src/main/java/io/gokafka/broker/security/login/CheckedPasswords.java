package io.gokafka.broker.security.login;

import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Caches which password matches a credential, as a keyed digest in memory. Once a password has matched, neither it nor a wrong one is
 * hashed for that credential again, so a flood of wrong passwords cannot delay the correct one.
 *
 * <p>Threading: thread-safe.
 */
final class CheckedPasswords {
    private static final int MAX_ENTRIES = 10_000;

    /** Ordered with the least recently used entry first. */
    private final SequencedMap<ScramCredential, byte[]> digests = new LinkedHashMap<>(16, 0.75f, true);

    private byte[] key = {};

    /**
     * Returns the last of the credentials that a password matches.
     *
     * @param hashing runs a task that hashes the password, and returns its result
     */
    Optional<ScramCredential> fitting(
            List<ScramCredential> credentials,
            String password,
            Function<Supplier<Optional<ScramCredential>>, Optional<ScramCredential>> hashing) {
        byte[] digest = ScramMechanism.SHA_256.hmac(key(), withoutPadding(password));
        Optional<ScramCredential> known = remembered(credentials, digest);
        if (known.isPresent()
                || credentials.stream().allMatch(each -> digestOf(each).isPresent())) {
            return known;
        }
        // After an outage, many clients of one user authenticate at once. Only the first task in the queue has to
        // hash.
        return hashing.apply(() -> remembered(credentials, digest).or(() -> {
            credentials.stream()
                    .filter(each -> digestOf(each).isEmpty() && each.matches(password))
                    .forEach(each -> remember(each, digest));
            return remembered(credentials, digest);
        }));
    }

    private Optional<ScramCredential> remembered(List<ScramCredential> credentials, byte[] digest) {
        return credentials.reversed().stream()
                .filter(each -> digestOf(each)
                        .filter(known -> MessageDigest.isEqual(known, digest))
                        .isPresent())
                .findFirst();
    }

    /** HMAC pads its key with zeros (RFC 2104), so a password also matches with trailing NULs. Both forms need the same digest. */
    private static String withoutPadding(String password) {
        int end = password.length();
        while (end > 0 && password.charAt(end - 1) == 0) {
            end--;
        }
        return password.substring(0, end);
    }

    private synchronized Optional<byte[]> digestOf(ScramCredential credential) {
        return Optional.ofNullable(digests.get(credential));
    }

    private synchronized void remember(ScramCredential credential, byte[] digest) {
        digests.put(credential, digest);
        if (digests.size() > MAX_ENTRIES) {
            digests.pollFirstEntry();
        }
    }

    /** Generated on first use, so that it does not delay startup. */
    private synchronized byte[] key() {
        if (key.length == 0) {
            key = new byte[ScramMechanism.SHA_256.length()];
            new SecureRandom().nextBytes(key);
        }
        return key;
    }
}
