package io.gokafka.broker.feature.tiering.read;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.feature.tiering.read.DownloadCache.Lease;
import io.gokafka.broker.feature.tiering.read.DownloadCache.Part;
import io.gokafka.broker.feature.tiering.store.BadObjectException;
import io.gokafka.broker.feature.tiering.store.Footer;
import io.gokafka.broker.feature.tiering.store.ObjectRepair;
import io.gokafka.broker.feature.tiering.store.Problems;
import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.feature.tiering.store.Upload;
import io.gokafka.broker.tier.AbortedRange;
import io.gokafka.broker.tier.TierList;
import io.gokafka.broker.tier.TierLog;
import io.gokafka.broker.tier.TieredReads;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.time.Deadline;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Locates a reader's chunk through the index and footer, which are cached like chunks. Thread-safe. */
public final class CachedReads implements TieredReads {

    /** A parsed footer or index takes about this many times its stored size. */
    private static final int PARSED = 5;

    private static final int WRITES_WITHOUT_COPY = 4;
    private static final int ENTRY_BYTES = 512;
    private static final long MAX_MEMORY = 512 << 20;
    private static final int FOOTER = -1;

    private record Name(TierLog log, long object, int position) {}

    private record Index(List<TieredObject> objects) {}

    /** A data object and its footer. */
    private record Found(TieredObject object, Footer footer) {}

    private final class LeasedChunk implements Chunk {
        private final TierLog log;
        private final Found found;
        private final Footer.Chunk chunk;
        private Lease<ByteBuffer> lease;
        private boolean isFinished;

        LeasedChunk(TierLog log, Found found, Footer.Chunk chunk, Lease<ByteBuffer> lease) {
            this.log = log;
            this.found = found;
            this.chunk = chunk;
            this.lease = lease;
        }

        @Override
        public ByteBuffer batches() {
            Optional<ByteBuffer> batches = lease.value();
            while (batches.isEmpty()) {
                lease.close();
                lease = await(batchesOf(log, found.object(), chunk));
                batches = lease.value();
            }
            return batches.get();
        }

        @Override
        public int transferTo(int position, int bytes, WritableByteChannel target) throws IOException {
            return writes.write(this::batches, position, bytes, target);
        }

        @Override
        public long from() {
            List<Footer.Chunk> all = found.footer().chunks();
            int index = all.indexOf(chunk);
            return index == 0 ? found.object().from() : all.get(index - 1).end();
        }

        @Override
        public long end() {
            return chunk.end();
        }

        @Override
        public List<AbortedRange> aborted() {
            return found.footer().aborted();
        }

        @Override
        public void finish() {
            isFinished = true;
            if (chunk.end() == found.object().end()) {
                cache.finish(footerOf(log, found.object()));
            }
        }

        @Override
        public void close() {
            if (isFinished) {
                lease.finish();
            }
            lease.close();
        }
    }

    private final TierStore store;
    private final Problems problems;
    private final DownloadCache cache;
    private final Semaphore mergedInMemory = new Semaphore(2, true);
    private final ChunkWrites writes = new ChunkWrites(WRITES_WITHOUT_COPY);
    private final ReadAhead paces = new ReadAhead(System::nanoTime);

    /** Draws its memory from the broker's heap budget. */
    public CachedReads(TierStore store, Problems problems) {
        this(
                store,
                problems,
                new DownloadCache(
                        MemoryAccount.HEAP.pooled(
                                "tiered-reads", Math.min(MemoryAccount.HEAP.partOfHeap(5), MAX_MEMORY)),
                        task -> Thread.ofVirtual().name("tier-download").start(task),
                        System::nanoTime));
    }

    CachedReads(TierStore store, Problems problems, DownloadCache cache) {
        this.store = store;
        this.problems = problems;
        this.cache = cache;
    }

    /** See {@link DownloadCache#expire}. */
    public void expire() {
        cache.expire();
    }

    @Override
    public Optional<Chunk> chunk(TierLog log, TieredObject object, long offset, Need need, Runnable wake) {
        return find(log, object, offset, need, wake).flatMap(found -> {
            Footer.Chunk chunk = found.footer().from(offset).getFirst();
            return cache.get(batchesOf(log, found.object(), chunk), need, wake)
                    .map(lease -> new LeasedChunk(log, found, chunk, lease));
        });
    }

    private Optional<Found> find(TierLog log, TieredObject object, long offset, Need need, Runnable wake) {
        return object.isIndex()
                ? cache.value(indexOf(log, object), need, wake)
                        .flatMap(index ->
                                find(log, TierList.from(index.objects(), offset).getFirst(), offset, need, wake))
                : cache.value(footerOf(log, object), need, wake).map(footer -> new Found(object, footer));
    }

    @Override
    public OptionalLong firstAtTime(TierLog log, TieredObject object, long offset, long timestamp, Runnable wake) {
        if (!object.isIndex()) {
            return value(footerOf(log, object), wake).stream()
                    .mapToLong(footer -> firstAtTime(footer, offset, timestamp))
                    .findAny();
        }
        Optional<List<TieredObject>> objects = listed(log, object, wake);
        if (objects.isEmpty()) {
            return OptionalLong.empty();
        }
        for (TieredObject each : TierList.from(objects.get(), offset)) {
            if (each.maxRecordTimestamp() >= timestamp) {
                OptionalLong found = firstAtTime(log, each, Math.max(offset, each.from()), timestamp, wake);
                if (found.isEmpty() || found.getAsLong() < each.end()) {
                    return found;
                }
            }
        }
        return OptionalLong.of(object.end());
    }

    private static long firstAtTime(Footer footer, long offset, long timestamp) {
        return footer.from(offset).stream()
                .takeWhile(chunk -> chunk.maxTimestamp() < timestamp)
                .mapToLong(Footer.Chunk::end)
                .max()
                .orElse(offset);
    }

    private Optional<List<TieredObject>> listed(TierLog log, TieredObject index, Runnable wake) {
        return value(indexOf(log, index), wake).map(Index::objects);
    }

    private <T> Optional<T> value(Part<T> part, Runnable wake) {
        return cache.value(part, Need.REQUIRED, wake);
    }

    private <T> Lease<T> await(Part<T> part) {
        Deadline deadline = Deadline.in(DOWNLOAD_TIMEOUT);
        Semaphore woken = new Semaphore(0);
        Runnable wake = woken::release;
        try {
            do {
                Optional<Lease<T>> lease = cache.get(part, Need.REQUIRED, wake);
                if (lease.isPresent()) {
                    return lease.get();
                }
            } while (woken.tryAcquire(deadline.remainingNanos(), TimeUnit.NANOSECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw new RequestException(
                ErrorCode.OVERLOADED, "the records are still being fetched from the object store; try again");
    }

    @Override
    public void readAhead(TierLog log, List<TieredObject> objects, Chunk finished, long end) {
        long offset = finished.end();
        int wanted = paces.finished(log, finished.from(), offset);
        if (wanted == 0) {
            return;
        }
        int chunks = 0;
        for (TieredObject object : withBatches(log, objects, offset, end)) {
            Optional<Footer> footer = cache.ahead(footerOf(log, object));
            List<Footer.Chunk> next = footer.map(known -> known.from(offset)).orElse(List.of());
            for (Footer.Chunk chunk : next.subList(0, Math.clamp(wanted - chunks, 0, next.size()))) {
                var _ = cache.ahead(batchesOf(log, object, chunk));
            }
            chunks += Math.max(1, next.size());
            if (chunks >= 2 * wanted) { // footers are read ahead of their chunks
                return;
            }
        }
    }

    /** The next data objects, as far as their indexes are in memory. */
    private List<TieredObject> withBatches(TierLog log, List<TieredObject> objects, long offset, long end) {
        List<TieredObject> next = new ArrayList<>();
        for (TieredObject object : objects) {
            Optional<List<TieredObject>> listed = next.size() >= 2 * ReadAhead.MAX_CHUNKS_AHEAD || object.from() >= end
                    ? Optional.empty()
                    : object.isIndex()
                            ? cache.ahead(indexOf(log, object)).map(Index::objects)
                            : Optional.of(List.of(object));
            if (listed.isEmpty()) {
                break;
            }
            TierList.from(listed.get(), offset).stream()
                    .filter(each -> each.from() < end)
                    .forEach(next::add);
        }
        return next;
    }

    private Part<Index> indexOf(TierLog log, TieredObject index) {
        return part(
                new Name(log, index.id(), FOOTER),
                Index.class,
                (long) PARSED * index.size(),
                () -> new Index(store.listed(log, index)));
    }

    private Part<Footer> footerOf(TierLog log, TieredObject object) {
        return part(
                new Name(log, object.id(), FOOTER),
                Footer.class,
                (long) PARSED * TierStore.footerBytes(object),
                () -> orFromMerged(log, () -> store.footer(log, object), Upload::footer));
    }

    private Part<ByteBuffer> batchesOf(TierLog log, TieredObject object, Footer.Chunk chunk) {
        return part(
                new Name(log, object.id(), chunk.position()),
                ByteBuffer.class,
                chunk.size(),
                () -> orFromMerged(log, () -> store.batches(log, object, chunk), whole -> whole.batches(chunk)));
    }

    private <T> Part<T> part(Name name, Class<T> type, long bytes, DownloadCache.Download<T> download) {
        return new Part<>(name, type, bytes + ENTRY_BYTES, name.position() != FOOTER, () -> reported(name, download));
    }

    /** The store's own error messages contain its URL, which readers should not see. */
    private <T> T reported(Name name, DownloadCache.Download<T> download) throws InterruptedException {
        try {
            T value = download.run();
            problems.succeeded(Problems.Work.READ, name.log(), "");
            problems.succeeded(Problems.Work.READ, name.log(), name.toString());
            return value;
        } catch (BadObjectException e) {

            String message = String.valueOf(e.getMessage());
            problems.failed(Problems.Work.READ, name.log(), name.toString(), message);
            throw new RequestException(ErrorCode.STORAGE_ERROR, message);
        } catch (ObjectStoreException e) {
            problems.failed(Problems.Work.READ, name.log(), "", String.valueOf(e.getMessage()));
            throw new RequestException(
                    ErrorCode.STORAGE_ERROR,
                    "the records are in tiered storage, but the object store is failing; run 'gokafka status' for details");
        }
    }

    /** A fork or a lagging replica may list objects that a merge has replaced. A known loss needs no further listing. */
    private <T> T orFromMerged(TierLog log, DownloadCache.Download<T> download, Function<Upload, T> part)
            throws InterruptedException {
        try {
            return download.run();
        } catch (BadObjectException e) {
            if (problems.knows(Problems.Work.READ, log, e)) {
                throw e;
            }
            mergedInMemory.acquire();
            try {
                return new ObjectRepair(store, log)
                        .fromMerged(e.object())
                        .map(part)
                        .orElseThrow(() -> e);
            } finally {
                mergedInMemory.release();
            }
        }
    }
}
