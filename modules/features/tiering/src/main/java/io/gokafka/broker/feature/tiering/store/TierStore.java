package io.gokafka.broker.feature.tiering.store;

import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.feature.contract.SharedStore;
import io.gokafka.broker.feature.tiering.store.StoreMeter.Kind;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierCodec;
import io.gokafka.broker.tier.TierLog;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads and writes tiered objects in the cluster's store, verifying every read.
 *
 * <p>Threading: thread-safe; the methods block and throw {@link ObjectStoreException} or {@link BadObjectException}.
 */
public record TierStore(SharedStore shared, StoreMeter meter) {
    /** Rereading tells corruption in transit from corruption in the store. */
    static final int READS = 3;

    /** Uploads an object. */
    public void put(Upload upload) throws InterruptedException {
        put(upload.log().keyOf(upload.object()), upload.content());
    }

    /** Writes a small marker object next to a partition's objects. */
    public void mark(TierLog log, String name) throws InterruptedException {
        mark(log, name, StandardCharsets.UTF_8.encode(name + "\n"));
    }

    /** Writes a marker object with this content next to a partition's objects. */
    public void mark(TierLog log, String name, ByteBuffer content) throws InterruptedException {
        put(log.prefix() + name, content);
    }

    /** The content of a marker; empty if the store does not have it. */
    public Optional<ByteBuffer> marked(TierLog log, String name, int maxBytes) throws InterruptedException {
        return meter.count(Kind.GET, () -> shared.objects().read(log.prefix() + name, 0, maxBytes));
    }

    private void put(String key, ByteBuffer content) throws InterruptedException {
        var _ = meter.count(Kind.PUT, () -> {
            shared.objects().put(key, content);
            return true;
        });
    }

    /** See {@link ObjectStore#list}. */
    public void list(String prefix, Consumer<String> eachKey) throws InterruptedException {
        var _ = meter.count(Kind.LIST, () -> {
            shared.objects().list(prefix, listed -> eachKey.accept(listed.key()));
            return true;
        });
    }

    /** Deletes a key that no backup can need. */
    public void delete(String key) throws InterruptedException {
        var _ = meter.count(Kind.DELETE, () -> {
            shared.objects().delete(key);
            return true;
        });
    }

    /** The footer of a data object. */
    public Footer footer(TierLog log, TieredObject object) throws InterruptedException {
        return read(
                log,
                object,
                object.bytes(),
                footerBytes(object),
                bytes -> ObjectFormat.parse(bytes, ObjectFormat.Place.of(log, object), Footer::read));
    }

    /** The size of the footer of a data object. */
    public static int footerBytes(TieredObject object) {
        return Math.toIntExact(object.size() - object.bytes());
    }

    /** The objects in an index. */
    public List<TieredObject> listed(TierLog log, TieredObject index) throws InterruptedException {
        return read(
                log,
                index,
                0,
                index.size(),
                bytes -> ObjectFormat.parse(bytes, ObjectFormat.Place.of(log, index), TierCodec::readObjects));
    }

    /** The batches of a chunk. */
    public ByteBuffer batches(TierLog log, TieredObject object, Footer.Chunk chunk) throws InterruptedException {
        return chunk.size() == 0
                ? ByteBuffer.allocate(0)
                : read(
                        log,
                        object,
                        chunk.position(),
                        chunk.size(),
                        bytes -> Optional.of(bytes.slice())
                                .filter(all -> all.remaining() == chunk.size()
                                        && ObjectFormat.checksum(all) == chunk.checksum()));
    }

    /** Fails unless the store has the object at its full length. */
    public void require(TierLog log, TieredObject object) throws InterruptedException {
        var _ = object.isIndex() ? listed(log, object) : footer(log, object);
    }

    /** Fails unless the stored object matches the upload byte for byte. Holds the whole object in memory. */
    public void verify(TierLog log, TieredObject object) throws InterruptedException {
        var _ = whole(log, object);
    }

    /** Downloads a whole data object. */
    public ObjectContent content(TierLog log, TieredObject object) throws InterruptedException {
        return ObjectContent.parse(log, ObjectName.of(object), whole(log, object))
                .orElseThrow(() -> bad(log, object, "damaged"));
    }

    private ByteBuffer whole(TierLog log, TieredObject object) throws InterruptedException {
        return read(
                log,
                object,
                0,
                object.size(),
                bytes -> Optional.of(bytes)
                        .filter(all ->
                                all.remaining() == object.size() && ObjectFormat.checksum(all) == object.checksum()));
    }

    private <T> T read(
            TierLog log, TieredObject object, long position, int size, Function<ByteBuffer, Optional<T>> parse)
            throws InterruptedException {
        for (int attempt = 0; attempt < READS; attempt++) {
            Optional<T> parsed =
                    parse.apply(meter.download(() -> shared.objects().read(log.keyOf(object), position, size))
                            .orElseThrow(() -> bad(log, object, "missing")));
            if (parsed.isPresent()) {
                return parsed.get();
            }
        }
        throw bad(log, object, "damaged");
    }

    private BadObjectException bad(TierLog log, TieredObject object, String how) {
        meter.countError();
        return new BadObjectException(
                object,
                "object " + log.keyOf(object) + " is " + how
                        + " in the object store: replace it with an intact copy, or delete the records below offset "
                        + object.end() + " with 'gokafka topics delete-records'");
    }
}
