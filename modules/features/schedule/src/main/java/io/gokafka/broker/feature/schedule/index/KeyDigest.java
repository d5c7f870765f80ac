package io.gokafka.broker.feature.schedule.index;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** 96 bits of a key's SHA-256. Among a billion pending keys, the chance of a collision is 1 in 100 billion. */
record KeyDigest(long high, int low) {
    /** Computes digests. One thread at a time. */
    static final class Maker {
        private final MessageDigest sha256;

        Maker() {
            try {
                sha256 = MessageDigest.getInstance("SHA-256");
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("SHA-256 is not available", e);
            }
        }

        /** Consumes the buffer. */
        KeyDigest of(ByteBuffer key) {
            sha256.update(key);
            ByteBuffer bits = ByteBuffer.wrap(sha256.digest());
            return new KeyDigest(bits.getLong(), bits.getInt());
        }
    }
}
