package io.gokafka.common.storage;

import io.gokafka.api.BrokerId;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.Vote;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Encodes a vote as bytes: the term, then the broker's name in UTF-8, which is empty if there is no vote. The encoding has no checksum.
 */
public final class VoteCodec {
    private VoteCodec() {}

    /** Encodes a vote. */
    public static byte[] encode(Vote vote) {
        byte[] name = vote.votedFor().map(BrokerId::value).orElse("").getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Long.BYTES + name.length)
                .putLong(vote.term())
                .put(name)
                .array();
    }

    /**
     * Decodes a vote.
     *
     * @param bytes all remaining bytes are read
     * @param what what the bytes are supposed to be and where they are, for error messages
     * @throws CorruptLogException if they are not a vote
     */
    public static Vote decode(ByteBuffer bytes, String what) {
        try {
            long term = bytes.getLong();
            String name = StandardCharsets.UTF_8.decode(bytes).toString();
            return new Vote(term, name.isEmpty() ? Optional.empty() : Optional.of(new BrokerId(name)));
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new CorruptLogException(what + " is damaged: " + e);
        }
    }
}
