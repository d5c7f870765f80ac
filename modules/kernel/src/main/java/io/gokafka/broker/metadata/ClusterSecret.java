package io.gokafka.broker.metadata;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.BrokerProof;
import io.gokafka.api.security.ScramMechanism;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * What the brokers of a cluster know and its clients do not: a record of the metadata, which is replicated over the brokers' own port. It is
 * not sent anywhere else and never shown. Immutable.
 */
public final class ClusterSecret {
    private static final String ALGORITHM = "HmacSHA256";
    private static final int BYTES = 32;

    private final byte[] bytes;

    ClusterSecret(byte[] bytes) {
        this.bytes = bytes.clone();
    }

    /** A new one. */
    static ClusterSecret random(SecureRandom random) {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        return new ClusterSecret(bytes);
    }

    /** Whether a record of the metadata's log with this key has the secret, or credentials of a user. */
    public static boolean isRecordOf(byte[] key) {
        return Arrays.equals(key, RecordKind.SECRET_SET.key()) || Arrays.equals(key, RecordKind.USER_CHANGED.key());
    }

    /** For the metadata's log. */
    byte[] toBytes() {
        return bytes.clone();
    }

    /** What to present to a broker. It is of no use with another one, so that who pretends to be a broker cannot pass it on. */
    public BrokerProof proofFor(BrokerId receiver) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(bytes, ALGORITHM));
            return BrokerProof.of(mac.doFinal(receiver.value().getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + ALGORITHM, e);
        }
    }

    /** 64 bytes that all brokers derive alike from a text, and no client can. They reveal no proof. */
    public byte[] derive(String text) {
        return ScramMechanism.SHA_512.hmac(bytes, text);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ClusterSecret secret && MessageDigest.isEqual(bytes, secret.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** Without the bytes, as it may be logged. */
    @Override
    public String toString() {
        return "hidden";
    }
}
