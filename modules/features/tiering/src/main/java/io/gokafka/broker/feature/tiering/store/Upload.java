package io.gokafka.broker.feature.tiering.store;

import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.tier.TierLog;
import java.nio.ByteBuffer;

/** An object with its bytes. */
public record Upload(TierLog log, TieredObject object, ByteBuffer content) {
    /** The footer of a data object. */
    public Footer footer() {
        return ObjectFormat.parse(
                        content.slice().position(Math.toIntExact(object.bytes())),
                        ObjectFormat.Place.of(log, object),
                        Footer::read)
                .orElseThrow();
    }

    /** A copy of a chunk's batches. */
    public ByteBuffer batches(Footer.Chunk chunk) {
        return ByteBuffer.allocate(chunk.size())
                .put(content.slice(chunk.position(), chunk.size()))
                .flip();
    }
}
