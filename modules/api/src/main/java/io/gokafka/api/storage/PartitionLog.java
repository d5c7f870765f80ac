package io.gokafka.api.storage;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The log of one replica, which is both the Raft log and the commit log. An entry is a {@link io.gokafka.api.record.RecordBatch record
 * batch}; it has a Raft index (1, 2, 3, ... without gaps) and takes zero or more offsets (0, 1, 2, ...). Each entry begins at the offset
 * where the previous one ends, so offsets depend only on the log's content. Entries without offsets are internal to replication
 * ({@link io.gokafka.api.record.ControlBatch}): reads by index return them, but reads by offset or time never do. They are rare, and a log
 * remembers where they are.
 *
 * <p>A {@linkplain io.gokafka.api.record.Hole hole} represents several entries at once
 * ({@link io.gokafka.api.record.RecordBatch#entries()}) and takes all their indexes. Compaction creates holes ({@link #rewrite}), and a
 * replica that replicates from a compacted one is given them to append. Any index or offset within a hole refers to the entire hole.
 *
 * <p><b>Lifecycle.</b> Belongs to an open {@link ReplicaStore} and ends with it.
 *
 * <p><b>Durability and failure.</b> {@link #append} makes nothing durable; {@link #sync} does. After a crash the log has every entry up to
 * the durable index, then possibly some of those appended later, in order and complete, and nothing else. {@link #truncateSuffix},
 * {@link #dropPrefix} and {@link #reset} are durable when they return; a crash during one of them leaves the log in either its old or its
 * new state. When a write or a sync fails, the log is <em>failed</em>: that call and all later changes throw {@link StorageException},
 * because the disk's contents are unknown. The only way to recover is to reopen it.
 *
 * <p><b>Corruption.</b> A read throws {@link CorruptLogException} if the storage engine notices that bytes are not what was written, are
 * missing, or cannot be read from the disk. The engine need not check for this, because callers that rely on the data verify it
 * ({@code EntryVerifier}).
 *
 * <p><b>A lost index.</b> While a storage engine rebuilds its index, a read may wait for its entries; see {@link IndexWaits}.
 *
 * <p><b>Threading.</b> One thread at a time modifies the log ({@code append}, {@code truncateSuffix}, {@code dropPrefix}, {@code reset}).
 * Another thread may call {@code sync} concurrently, which is how appends are grouped, and a third may call {@code rewrite}. Any number of
 * threads read concurrently. A reader sees an entry once its {@code append} has returned.
 *
 * <p><b>Memory.</b> Bounded regardless of the log's size; no read uses more than it was allowed to return. A storage engine that copies
 * what it reads may run out of memory for copies, in which case {@link #read} may return a single batch that is only read when its bytes
 * are needed. Such a slice is the exception to the rule that slices stay readable: it throws {@link StorageException} once its batch has
 * been dropped or rewritten.
 */
public interface PartitionLog {
    /** The current bounds, as one consistent view. Cheap enough to call for every request. */
    LogBounds bounds();

    /**
     * Appends entries to the log. Each buffer holds one complete batch from position to limit, validated by the caller, with its term
     * already set as its leader epoch; the log sets the base offset in the buffer itself. The caller keeps ownership of the buffers, and
     * may reuse them once the call returns.
     *
     * @param firstIndex the index of the first entry: {@code bounds().lastIndex() + 1}
     * @return the bounds after the append
     * @throws IllegalArgumentException if {@code firstIndex} is not the next index or a term is below the last term; nothing is changed
     * @throws StorageException if writing failed; the log is then failed
     */
    LogBounds append(long firstIndex, List<ByteBuffer> batches);

    /**
     * Makes everything appended before the call durable.
     *
     * @return the durable index, which is at least the last index when the call began
     * @throws StorageException if the sync failed; the log is then failed, and nothing may be acknowledged
     */
    long sync();

    /**
     * Begins a sync that this log shares with other logs in the same storage, without waiting for the disk. This lets one thread begin
     * syncs for many logs and then await them one by one, all in the time of a single sync. Every sync that was begun must be awaited. The
     * threading rules are those of {@link #sync}.
     *
     * @return empty if the log needs its own sync, in which case call {@link #sync}
     * @throws StorageException if the log has failed
     */
    default Optional<BegunSync> beginSharedSync() {
        return Optional.empty();
    }

    /**
     * Reads complete batches by offset, from the one that contains {@code offset} up to {@code limitOffset} or up to the next entry without
     * offsets. Such an entry is never included. When a read ends just before one, continue at the offset after the last batch returned, and
     * that next read starts after the entry.
     *
     * @param offset from {@code startOffset} to {@code endOffset}; may be in the middle of a batch
     * @param limitOffset no batch that ends beyond this offset is included (a reader's high watermark)
     * @param maxBytes the maximum number of bytes, except that the first batch is returned regardless of its size
     * @return the batches, which the caller must close; empty only if the batch that contains {@code offset} ends beyond the limit or does
     *     not exist yet
     * @throws OffsetOutOfRangeException if the offset is below the start or above the end
     */
    LogSlice read(long offset, long limitOffset, int maxBytes);

    /**
     * Reads complete entries by index for replication, including those without offsets. If {@code fromIndex} is within a hole, the first
     * entry may begin before it; {@code EntryRun} reports where.
     *
     * @param fromIndex {@code firstIndex} or higher
     * @param toIndex the last index to read, inclusive; may be beyond the end; if it is below {@code fromIndex}, nothing is read
     * @param maxBytes as for {@link #read}
     * @return the entries, which the caller must close; empty if there are none
     * @throws OffsetOutOfRangeException if {@code fromIndex} is below the first index or beyond {@code lastIndex + 1}
     */
    LogSlice readEntries(long fromIndex, long toIndex, int maxBytes);

    /** The entry at an index, or the hole that contains the index; empty if there is none. */
    Optional<EntryPosition> entryAtIndex(long index);

    /** The entry that contains an offset, and therefore never an entry without offsets; empty if there is none. */
    Optional<EntryPosition> entryAtOffset(long offset);

    /** The first entry with offsets whose max timestamp is at or after the given time, in epoch milliseconds. */
    Optional<EntryPosition> entryAtTime(long timestamp);

    /**
     * The term of the entry at an index.
     *
     * @param index from {@code firstIndex - 1} (whose term the log remembers after its prefix is dropped; index 0 has term 0) to
     *     {@code lastIndex}
     * @return the term, or -1 if the index is outside that range
     */
    long termAt(long index);

    /** Where each term that has entries begins, oldest first. */
    List<TermStart> terms();

    /** The size of the entries on disk, in bytes: the sum of the {@link #segments}. */
    long sizeInBytes();

    /**
     * The log's segments, oldest first, as one consistent view. As cheap as {@link #bounds}, even right after startup. There is at least
     * one, and the last is active. The first begins where the log does, and each of the others begins where the previous one ends. Segment
     * boundaries are up to the storage engine: one without segments divides its log as it likes, roughly every
     * {@link LogConfig#segmentBytes}.
     */
    List<LogSegment> segments();

    /** Applies a new configuration from the next append on; existing entries stay as they are. Any thread may call this method. */
    void reconfigure(LogConfig config);

    /**
     * Removes the entries from an index, or from the hole that contains it, to the end of the log. Slices that were read earlier either
     * stay readable or throw {@link StorageException}; they never show the bytes of other entries.
     *
     * @param fromIndex {@code firstIndex} or higher; an index beyond the end has no effect
     * @throws IllegalArgumentException if it is below the first index; nothing is changed
     */
    void truncateSuffix(long fromIndex);

    /**
     * Advances the start of the log. The entries before it immediately become invisible to readers, and the storage engine frees their
     * space as it sees fit. Slices that were read earlier stay readable.
     *
     * @param firstIndex the new first index, up to {@code lastIndex + 1}, or an index within the hole that the log is to start with; an
     *     index at or below the current first index has no effect
     * @throws IllegalArgumentException if it is beyond {@code lastIndex + 1}; nothing is changed
     */
    void dropPrefix(long firstIndex);

    /**
     * Tells the log how to find out which entries retention will probably drop soon, so that a storage engine that copies entries to free
     * space can wait for those to be dropped instead. The hint is not persisted, does not permit any deletion, and is ignored by default.
     * Any thread may call this method.
     *
     * @param expiringBelow returns the index below which entries have used up half of their retention, or 0 if none has. The supplier reads
     *     this log, so the storage engine calls it without holding its locks, on any thread. It may throw {@link StorageException}
     */
    default void expectDrops(LongSupplier expiringBelow) {}

    /**
     * Empties the log and restarts it at a different position, for a replica that is so far behind that its entries are useless.
     *
     * @param firstIndex the index of the next entry
     * @param startOffset its base offset
     * @param previousTerm the term of the entry before it
     */
    void reset(long firstIndex, long startOffset, long previousTerm);

    /**
     * Compacts part of the log by replacing its entries with what a filter keeps of them. The index, term and offsets of all entries stay
     * the same; entries of which nothing remains become holes, each as large as possible. Readers continue meanwhile, and slices that were
     * read earlier stay readable. The part is replaced atomically and durably: after a crash, all of it is in either its old or its new
     * state. If the log is concurrently truncated, dropped or reset so that the part no longer exists, nothing is changed.
     *
     * <p>One thread at a time may call this, alongside the thread that modifies the log. A failure before the part is replaced (a filter
     * that throws, or a full disk) leaves the log unchanged and working.
     *
     * @param fromIndex the start of one of the {@link #segments}
     * @param toIndex the end of one of them, but not an active one; this is the last index of the part
     * @return whether anything changed
     * @throws IllegalArgumentException if the range is not such a part of the log; nothing is changed
     * @throws CorruptLogException if an entry is corrupt; nothing is changed
     * @throws StorageException if reading or writing failed
     * @throws UnsupportedOperationException if the storage engine does not {@linkplain Storage#canCompact compact}
     */
    default boolean rewrite(long fromIndex, long toIndex, EntryFilter filter) {
        throw new UnsupportedOperationException("this storage engine does not support compaction");
    }

    /**
     * The most recently {@linkplain #noteCompacted recorded} index; 0 if none was recorded, or if the log has been reset since. Only
     * committed entries are compacted and only uncommitted ones are truncated, so a log should never be truncated below this index. If it
     * is, the result may be anything from 0 to the recorded index, even beyond the end of the log.
     */
    default long compactedIndex() {
        return 0;
    }

    /**
     * Durably records the index up to which the log has been compacted, so that the work need not be repeated after a restart. The log
     * itself does not use the value. Called by the thread that rewrites.
     *
     * @param index from 0 to {@code lastIndex}
     * @throws UnsupportedOperationException if the storage engine does not {@linkplain Storage#canCompact compact}
     */
    default void noteCompacted(long index) {
        throw new UnsupportedOperationException("this storage engine does not support compaction");
    }
}
