package io.gokafka.broker.security.login;

import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Supplier;

/**
 * Remembers which password fitted a user's credentials. After a fault many clients of one user log in at once, and the password is then
 * hashed once. Only a keyed digest of the password is kept, and only in memory.
 *
 * <p>Threading: safe for use by several threads.
 */
final class CheckedPasswords {
    private static final int MOST = 1024;

    private record Checked(byte[] digest, ScramCredential fitting) {}

    /** By all credentials of a user, so any change of the user makes the entry useless. The oldest entry is first. */
    private final SequencedMap<List<ScramCredential>, Checked> checked = new LinkedHashMap<>();

    private byte[] key = {};

    /**
     * The credential that a password fits.
     *
     * @param credentials all that the password is checked against
     * @param check hashes the password; throws when the password is wrong, which is never remembered
     */
    ScramCredential fitting(List<ScramCredential> credentials, String password, Supplier<ScramCredential> check) {
        byte[] digest = ScramMechanism.SHA_256.hmac(key(), password);
        synchronized (this) {
            Checked known = checked.get(credentials);
            if (known != null && MessageDigest.isEqual(known.digest(), digest)) {
                return known.fitting();
            }
        }
        ScramCredential fitting = check.get();
        synchronized (this) {
            checked.putLast(credentials, new Checked(digest, fitting));
            if (checked.size() > MOST) {
                checked.pollFirstEntry();
            }
        }
        return fitting;
    }

    /** Drawn at the first login, so that a start does not wait for it. */
    private synchronized byte[] key() {
        if (key.length == 0) {
            key = new byte[ScramMechanism.SHA_256.length()];
            new SecureRandom().nextBytes(key);
        }
        return key;
    }
}
