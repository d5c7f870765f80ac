package io.gokafka.broker.feature.backups.create;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gokafka.api.BrokerId;
import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.feature.backups.store.LogContent;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierCodec;
import io.gokafka.broker.tier.TierLog;
import io.gokafka.common.request.PinLogs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The leaders of one topic's partitions, and a store with the topic's history. Each object has one offset. The store invents tiered objects,
 * indexes and the names of uploaded objects, and keeps all other objects in one file.
 */
final class InventedHistory implements ObjectStore, LogLeaders {
    static final UUID TOPIC = new UUID(1, 1);
    private static final int INDEXED = 64;

    private record Place(long position, int size) {}

    final AtomicLong requests = new AtomicLong();
    final AtomicLong movedBytes = new AtomicLong();
    final AtomicLong uploads = new AtomicLong();
    final Set<String> lost = ConcurrentHashMap.newKeySet();

    private final int partitions;
    private final int objectBytes;
    private final boolean isTiered;
    private final FileChannel file;
    private final AtomicLong fileEnd = new AtomicLong();
    private final Map<String, Place> written = new ConcurrentHashMap<>();
    volatile long start;
    volatile long end;

    InventedHistory(FileChannel file, int partitions, int objectBytes, boolean isTiered) {
        this.file = file;
        this.partitions = partitions;
        this.objectBytes = objectBytes;
        this.isTiered = isTiered;
    }

    List<PinLogs.Noted> logs() {
        return IntStream.range(0, partitions)
                .mapToObj(number -> new PinLogs.Noted(
                        TOPIC,
                        number,
                        start,
                        end,
                        0,
                        isTiered ? 0 : (end - start) * objectBytes,
                        true,
                        isTiered ? end : 0,
                        Math.max(start, isTiered ? end : 0)))
                .toList();
    }

    private static long idOf(int partition, long offset) {
        return new SplittableRandom(((long) partition << 32) + offset).nextLong();
    }

    LogObject objectAt(int partition, long offset) {
        PartitionKey key = new PartitionKey(TOPIC, partition);
        return isTiered
                ? LogObject.of(key, tieredAt(partition, offset))
                : new LogObject(key, offset, offset + 1, 1, idOf(partition, offset), objectBytes, 0, offset);
    }

    private TieredObject tieredAt(int partition, long offset) {
        return new TieredObject(
                offset, offset + 1, 1, offset, idOf(partition, offset), objectBytes, 0, objectBytes, 0, 0, 0);
    }

    private ByteBuffer indexContent(int partition, long from) {
        ByteWriter out = new ByteWriter().number(1).bytes(new byte[0]);
        TierCodec.writeObjects(
                out,
                LongStream.range(from, from + INDEXED)
                        .mapToObj(offset -> tieredAt(partition, offset))
                        .toList());
        return ByteBuffer.wrap(out.toBytes());
    }

    private TieredObject indexAt(int partition, long from) {
        ByteBuffer content = indexContent(partition, from);
        return new TieredObject(
                from,
                from + INDEXED,
                1,
                from,
                ~idOf(partition, from),
                content.remaining(),
                LogContent.checksum(content),
                (long) INDEXED * objectBytes,
                0,
                0,
                INDEXED);
    }

    @Override
    public List<TieredObject> tiered(BrokerId leader, PartitionKey log, long from) {
        boolean isIndexed = from > start && from % INDEXED == 0 && from + INDEXED <= end;
        return List.of(isIndexed ? indexAt(log.partition(), from) : tieredAt(log.partition(), from));
    }

    @Override
    public LogObject upload(BrokerId leader, PartitionKey log, long from) {
        uploads.incrementAndGet();
        return objectAt(log.partition(), from);
    }

    @Override
    public void put(String key, ByteBuffer content) {
        requests.incrementAndGet();
        movedBytes.addAndGet(content.remaining());
        Place place = new Place(fileEnd.getAndAdd(content.remaining()), content.remaining());
        try {
            assertEquals(place.size(), file.write(content.duplicate(), place.position()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        written.put(key, place);
    }

    @Override
    public boolean putIfAbsent(String key, ByteBuffer content) {
        assertFalse(written.containsKey(key));
        put(key, content);
        return true;
    }

    @Override
    public Optional<ByteBuffer> read(String key, long position, int maxBytes) {
        requests.incrementAndGet();
        Optional<ByteBuffer> content = Optional.ofNullable(written.get(key))
                .map(this::contentAt)
                .or(() -> ObjectName.ofKey(key)
                        .map(index ->
                                indexContent(TierLog.ofKey(key).orElseThrow().partition(), index.from())));
        content.ifPresent(bytes -> movedBytes.addAndGet(bytes.remaining()));
        return content;
    }

    private ByteBuffer contentAt(Place place) {
        ByteBuffer content = ByteBuffer.allocate(place.size());
        try {
            assertEquals(place.size(), file.read(content, place.position()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return content.flip();
    }

    @Override
    public void list(String prefix, Consumer<Listed> each) {
        requests.incrementAndGet();
        written.forEach((key, place) -> {
            if (key.startsWith(prefix)) {
                each.accept(new Listed(key, place.size()));
            }
        });
        if (objectAt(0, 0).key().startsWith(prefix)) {
            requests.addAndGet(partitions * end / 1_000);
            IntStream.range(0, partitions)
                    .boxed()
                    .flatMap(number -> LongStream.range(0, end)
                            .mapToObj(offset -> objectAt(number, offset).key()))
                    .filter(key -> !lost.contains(key))
                    .forEach(key -> each.accept(new Listed(key, objectBytes)));
        }
    }

    @Override
    public void delete(String key) {
        written.remove(key);
    }

    @Override
    public void close() {}
}
