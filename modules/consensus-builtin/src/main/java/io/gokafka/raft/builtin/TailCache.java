package io.gokafka.raft.builtin;

import io.gokafka.raft.replica.CatchUpBudget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Caches the leader's latest entries, so that followers that keep up need no log reads. Confined to the group's thread. */
final class TailCache {
    /** A chunk, and how many bytes were added before it. */
    private record Kept(EntryChunk chunk, long position) {}

    private final int maxBytes;
    private final CatchUpBudget broker;
    private final Deque<EntryChunk> chunks = new ArrayDeque<>();
    private final Map<Long, Kept> byFirst = new HashMap<>();

    /** The total size of {@link #chunks}. Above {@link #maxBytes} only when a single chunk is. */
    private long bytes;

    /** The total size of all chunks ever added. Never decreases. */
    private long added;

    TailCache(int maxBytes, CatchUpBudget broker) {
        this.broker = broker;
        this.maxBytes = maxBytes;
    }

    void add(EntryChunk chunk) {
        chunks.addLast(chunk);
        byFirst.put(chunk.first(), new Kept(chunk, added));
        added += chunk.length();
        bytes += chunk.length();
        broker.cached(chunk.length());
        while (bytes > maxBytes && chunks.size() > 1) {
            removeFirst();
        }
    }

    /** The chunk that begins at an index. */
    Optional<EntryChunk> from(long first) {
        return Optional.ofNullable(byFirst.get(first)).map(Kept::chunk);
    }

    /** The chunk that begins at an index, joined with the following chunks that fit into {@code maxJoinedBytes}. */
    Optional<EntryChunk> joinedFrom(long first, long maxJoinedBytes) {
        List<EntryChunk> run = new ArrayList<>();
        long size = 0;
        Kept next = byFirst.get(first);
        while (next != null && (run.isEmpty() || size + next.chunk().length() <= maxJoinedBytes)) {
            run.add(next.chunk());
            size += next.chunk().length();
            next = byFirst.get(next.chunk().last() + 1);
        }
        return run.isEmpty() ? Optional.empty() : Optional.of(EntryChunk.joined(run));
    }

    /** The bytes from the chunk that begins at an index to the cache's end; 0 when no chunk begins there. */
    long bytesFrom(long first) {
        Kept kept = byFirst.get(first);
        return kept == null ? 0 : added - kept.position();
    }

    /** The bytes of all chunks that were ever added. */
    long bytesAdded() {
        return added;
    }

    /** Drops the chunks that end at or before an index. */
    void dropUpTo(long index) {
        while (!chunks.isEmpty() && chunks.getFirst().last() <= index) {
            removeFirst();
        }
    }

    private void removeFirst() {
        EntryChunk gone = chunks.removeFirst();
        byFirst.remove(gone.first());
        bytes -= gone.length();
        broker.cached(-gone.length());
    }
}
