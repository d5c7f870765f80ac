package io.gokafka.broker.partition.read;

import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.common.storage.EntryVerifier;
import io.gokafka.common.storage.PlacedSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Function;

/**
 * Stored batches on their way to a client. They are verified just before their first byte is used, so a response's later partitions are
 * verified while the client receives the earlier ones. Verifying brings them into the page cache, from which they are sent without a copy,
 * unless the storage has them in its own memory. If the client is slow, they may be evicted from either and come from the disk, so they are
 * verified again. Corruption stops the replica.
 *
 * <p>Threading: for one thread at a time.
 */
final class VerifiedSlice implements LogSlice {
    /** How long bytes that were just read are expected to stay in the page cache. */
    static final Duration CACHED = Duration.ofSeconds(1);

    private final PartitionLog log;
    private final PlacedSlice read;
    private final InstantSource clock;
    private final Function<CorruptLogException, RequestException> onDamage;
    private final long from;
    private final long compactedAwayBelow;
    private boolean isVerified;
    private long verifiedAt;

    /**
     * @param onDamage handles corruption, and returns the error for a client whose response has not begun
     * @param from the offset from which the stored log was read
     * @param compactedAwayBelow {@code LogView.compactedAwayBelow} before the bytes were read
     */
    VerifiedSlice(
            PartitionLog log,
            PlacedSlice read,
            InstantSource clock,
            Function<CorruptLogException, RequestException> onDamage,
            long from,
            long compactedAwayBelow) {
        this.log = log;
        this.read = read;
        this.clock = clock;
        this.onDamage = onDamage;
        this.from = from;
        this.compactedAwayBelow = compactedAwayBelow;
        read.slice().onEviction(this::verify);
    }

    long from() {
        return from;
    }

    long compactedAwayBelow() {
        return compactedAwayBelow;
    }

    /** @throws CorruptLogException if the batches are not what was written */
    private void verify() {
        isVerified = false;
        new EntryVerifier(log, read.first()).verify(read.slice());
        verifiedAt = clock.millis();
        isVerified = true;
    }

    private LogSlice recentlyVerified() {
        if (!isVerified || Math.abs(clock.millis() - verifiedAt) > CACHED.toMillis()) {
            verify();
        }
        return read.slice();
    }

    @Override
    public int size() {
        return read.slice().size();
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        try {
            return recentlyVerified().transferTo(position, count, target);
        } catch (CorruptLogException e) {
            var _ = onDamage.apply(e); // a response that has begun cannot be taken back, so the connection ends
            throw e;
        }
    }

    @Override
    public void read(int position, ByteBuffer into) {
        try {
            recentlyVerified().read(position, into);
        } catch (CorruptLogException e) {
            throw onDamage.apply(e);
        }
    }

    @Override
    public ByteBuffer toBuffer() {
        try {
            return new EntryVerifier(log, read.first()).copy(read.slice());
        } catch (CorruptLogException e) {
            throw onDamage.apply(e);
        }
    }

    @Override
    public void close() {
        read.slice().close();
    }
}
