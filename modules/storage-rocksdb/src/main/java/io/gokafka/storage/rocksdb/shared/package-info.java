/**
 * The shared log: all replicas of a broker append to the same files, and RocksDB is the index of those files.
 *
 * <pre>
 * checkpoint.1, checkpoint.2   two copies of every log's segments, terms and vote, as of the start of one file
 * log/N.log                    frames of all logs, in the order of their appends
 * log/N.frames                 which log wrote each synced frame of the files after the checkpoint
 * log/N.moved                  live entries that were copied out of mostly dead files
 * index/                       RocksDB: where each entry of the complete files is
 * db                           a plain file, which keeps earlier versions from starting here
 * reserve                      space that is given up on a full disk
 * </pre>
 *
 * <p>Four rules carry the design:
 *
 * <ol>
 *   <li><b>The checkpoint and the later frames are the state.</b> A start replays those frames ({@link io.gokafka.storage.rocksdb.shared.Replay}).
 *   <li><b>A segment's number and an index name one entry for ever.</b> A truncation and a compaction write to a new segment. So every copy of an
 *       entry is as good as any other copy.
 *   <li><b>The index is derived.</b> A file is indexed wholly, in one atomic write. A file that the index lacks is read again, so a lost or
 *       damaged index loses nothing ({@link io.gokafka.storage.rocksdb.shared.OffsetIndex}).
 *   <li><b>A file is deleted last.</b> The frames that made its entries dead, and the copies of its live entries, are durable before
 *       ({@link io.gokafka.storage.rocksdb.shared.Reclaimer}).
 * </ol>
 *
 * <p><b>Failure.</b> A failed write or sync fails all logs, because nobody knows what the shared file holds. Damage fails only the logs whose frames
 * are damaged.
 *
 * <p><b>Threading.</b> Appends and syncs run on their callers' threads, and call no native code of RocksDB. Platform threads write checkpoints and the
 * index, free space, and read ahead.
 */
@NullMarked
package io.gokafka.storage.rocksdb.shared;

import org.jspecify.annotations.NullMarked;
