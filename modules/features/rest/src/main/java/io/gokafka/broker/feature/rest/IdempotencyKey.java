package io.gokafka.broker.feature.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.record.Header;
import io.gokafka.common.topic.KeyStamp;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The hashes of a request's {@code Idempotency-Key} and of its records. Brokers of different versions must agree on them, so they never
 * change.
 *
 * @param id identifies the key and its user
 * @param content identifies the records
 */
record IdempotencyKey(long id, long content) {
    static final String HEADER = "idempotency-key";

    private static final Pattern VALID = Pattern.compile("[ -~]{1,255}");

    /** Throws a {@link RestError} if the key is malformed. */
    static IdempotencyKey of(String user, String key, List<NewRecord> records) {
        if (!VALID.matcher(key).matches()) {
            throw RestError.invalid("an Idempotency-Key must be 1 to 255 printable ASCII characters, such as a UUID");
        }
        Hash name = new Hash().add(user.getBytes(UTF_8)).add(key.getBytes(UTF_8));
        Hash content = new Hash();
        for (NewRecord record : records) {
            content.add(record.partition().orElse(-1)).add(record.key()).add(record.value());
            content.add(record.headers().size());
            for (Header header : record.headers()) {
                content.add(header.key().getBytes(UTF_8)).add(header.value());
            }
        }
        return new IdempotencyKey(KeyStamp.idOf(name.finish()), content.finish());
    }

    /**
     * The stamp for one batch of the request. The fingerprint covers the partition count, because under another count the same partition
     * would get other records.
     */
    KeyStamp stamp(int partitions, boolean isAnchor) {
        int fingerprint = ((int) content + partitions) & Integer.MAX_VALUE;
        return new KeyStamp(id, fingerprint, isAnchor ? partitions : 0);
    }

    /** The partition for records that have neither a key nor a partition. */
    int partition(int partitions) {
        return Math.floorMod(id, partitions);
    }

    /** SHA-256 over values that each state their length, so that no two lists of values have the same bytes. */
    private static final class Hash {
        private final MessageDigest digest;

        Hash() {
            try {
                digest = MessageDigest.getInstance("SHA-256");
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("every JDK has SHA-256", e);
            }
        }

        Hash add(int number) {
            digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
            return this;
        }

        Hash add(byte @Nullable [] bytes) {
            add(bytes == null ? -1 : bytes.length);
            if (bytes != null) {
                digest.update(bytes);
            }
            return this;
        }

        long finish() {
            return ByteBuffer.wrap(digest.digest()).getLong();
        }
    }
}
