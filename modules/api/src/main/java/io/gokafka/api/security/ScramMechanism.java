package io.gokafka.api.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** The hash functions of SCRAM (RFC 5802, RFC 7677), with the JDK's implementations. */
public enum ScramMechanism {
    /** SCRAM-SHA-256. */
    SHA_256(256),
    /** SCRAM-SHA-512. */
    SHA_512(512);

    private final int bits;

    ScramMechanism(int bits) {
        this.bits = bits;
    }

    /** Looks up a mechanism by its SASL name. */
    public static Optional<ScramMechanism> named(String saslName) {
        return Arrays.stream(values())
                .filter(each -> each.saslName().equals(saslName))
                .findFirst();
    }

    /** Its SASL name, such as {@code SCRAM-SHA-256}. */
    public String saslName() {
        return "SCRAM-SHA-" + bits;
    }

    /** The length of its hashes and keys, in bytes. */
    public int length() {
        return bits / Byte.SIZE;
    }

    /** The RFC's {@code H}. */
    public byte[] hash(byte[] data) {
        try {
            return MessageDigest.getInstance("SHA-" + bits).digest(data);
        } catch (GeneralSecurityException e) {
            throw missing(e);
        }
    }

    /** The RFC's {@code HMAC}, over the text in UTF-8. */
    public byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA" + bits);
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            return mac.doFinal(text.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw missing(e);
        }
    }

    /** The RFC's {@code SaltedPassword}. As in Apache Kafka, the password is UTF-8 and is not normalized. */
    public byte[] salted(String password, byte[] salt, int iterations) {
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA" + bits)
                    .generateSecret(new PBEKeySpec(password.toCharArray(), salt, iterations, bits))
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw missing(e);
        }
    }

    private IllegalStateException missing(GeneralSecurityException cause) {
        return new IllegalStateException("this JVM is missing an algorithm required for " + saslName(), cause);
    }
}
