package io.gokafka.broker.feature.tiering.store;

import io.gokafka.api.objects.ObjectStoreException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Counts object store calls, and tracks the oldest one in progress. Thread-safe. */
public final class StoreMeter {
    /** The kinds of call that a store bills for. */
    public enum Kind {
        /** A full or ranged read. */
        GET,
        /** An upload. */
        PUT,
        /** A listing of any length. */
        LIST,
        /** A deletion. */
        DELETE
    }

    interface Call<T> {
        T run() throws InterruptedException;
    }

    private final Map<Kind, LongAdder> calls = new ConcurrentHashMap<>();
    private final LongAdder downloadedBytes = new LongAdder();
    private final AtomicLong errors = new AtomicLong();
    private final AtomicLong numbers = new AtomicLong();
    private final ConcurrentSkipListMap<Long, Long> runningSince = new ConcurrentSkipListMap<>();

    /** Starts with all counts at zero. */
    public StoreMeter() {}

    /** A listing of many objects is naturally slow, so it does not indicate a stall. */
    <T> T count(Kind kind, Call<T> call) throws InterruptedException {
        long number = numbers.incrementAndGet();
        add(kind, 1);
        if (kind != Kind.LIST) {
            runningSince.put(number, System.nanoTime());
        }
        try {
            return call.run();
        } catch (ObjectStoreException e) {
            countError();
            throw e;
        } finally {
            runningSince.remove(number);
        }
    }

    /** Counts calls that another feature made on behalf of tiered storage. */
    public void add(Kind kind, int count) {
        calls.computeIfAbsent(kind, _ -> new LongAdder()).add(count);
    }

    /** Counts a download and its bytes. */
    Optional<ByteBuffer> download(Call<Optional<ByteBuffer>> call) throws InterruptedException {
        Optional<ByteBuffer> bytes = count(Kind.GET, call);
        bytes.ifPresent(got -> downloadedBytes.add(got.remaining()));
        return bytes;
    }

    /** The total bytes downloaded. */
    public long downloadedBytes() {
        return downloadedBytes.sum();
    }

    void countError() {
        errors.incrementAndGet();
    }

    /** The total number of calls of this kind. */
    public long calls(Kind kind) {
        return Optional.ofNullable(calls.get(kind)).map(LongAdder::sum).orElse(0L);
    }

    /** The total number of failed calls and of missing or damaged objects. */
    public long errors() {
        return errors.get();
    }

    /** How long the oldest call in progress has been waiting. */
    public Duration maxWait() {
        return Optional.ofNullable(runningSince.firstEntry())
                .map(oldest -> Duration.ofNanos(System.nanoTime() - oldest.getValue()))
                .orElse(Duration.ZERO);
    }
}
