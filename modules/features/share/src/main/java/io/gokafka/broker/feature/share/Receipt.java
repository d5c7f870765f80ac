package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareState;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.text.Printable;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * Identifies one delivery of a job to a worker without a session. Any broker can read it, and it stays valid across leader changes.
 *
 * @param metadataIndex a metadata entry that the topic's creation precedes. A broker that has applied it and lacks the topic knows that the
 *     topic was deleted
 * @param epoch the stored state's epoch, which a reset changes
 * @param generation see {@link ShareState.Range#generation}
 */
record Receipt(UUID topicId, int partition, long metadataIndex, long epoch, long offset, int generation) {
    private static final int FORMAT = 1;
    private static final int MAX_LENGTH = 100;

    /** The checksum covers the queue's name, so a receipt that is cut short or sent to another queue matches no job. */
    String encode(String queue) {
        ByteWriter out = new ByteWriter().number(FORMAT);
        writeTo(out);
        CRC32C checksum = new CRC32C();
        checksum.update(out.toBytes());
        checksum.update(queue.getBytes(StandardCharsets.UTF_8));
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(out.number(checksum.getValue()).toBytes());
    }

    /** Throws {@code INVALID_REQUEST} unless the text is a receipt from this queue. */
    static Receipt decode(String queue, String text) {
        return parse(text)
                .filter(receipt -> receipt.encode(queue).equals(text))
                .orElseThrow(() -> new RequestException(
                        ErrorCode.INVALID_REQUEST,
                        "this is not a receipt from queue '" + Printable.text(queue)
                                + "'; send it unchanged to the queue that returned it"));
    }

    private static Optional<Receipt> parse(String text) {
        if (text.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        try {
            ByteReader in = new ByteReader(Base64.getUrlDecoder().decode(text));
            var _ = in.integer();
            return Optional.of(read(in)).filter(receipt -> receipt.partition >= 0 && receipt.offset >= 0);
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }

    void writeTo(ByteWriter out) {
        ShareCodec.write(out, topicId).number(partition).number(metadataIndex);
        out.number(epoch).number(offset).number(generation);
    }

    static Receipt read(ByteReader in) {
        return new Receipt(ShareCodec.uuid(in), in.integer(), in.number(), in.number(), in.number(), in.integer());
    }

    ShareState.Key key(String queue) {
        return new ShareState.Key(queue, topicId, partition);
    }

    /** The failure for a receipt that no longer holds its job. */
    static Failure stale(String cause) {
        return Failure.of(ErrorCode.INVALID_RECORD_STATE, "the receipt no longer holds its job: " + cause);
    }
}
