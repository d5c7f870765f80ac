/**
 * The shared log: all replicas of a broker append to the same files, and RocksDB is the index of those files.
 *
 * <pre>
 * checkpoint.1, checkpoint.2   two copies of every log's segments, terms and vote, as of the start of one file
 * log/N.log                    frames of all logs, in the order of their appends
 * log/N.frames                 which log wrote each fsynced frame of the files after the checkpoint
 * log/N.moved                  live entries that were copied out of other files, grouped by log
 * index/                       RocksDB: the location of each entry in the complete files
 * db                           a plain file, which keeps earlier versions from starting here
 * reserve                      space that is released when the disk is full
 * </pre>
 *
 * <p>A <em>frame</em> records one change to one log, and a <em>place</em> is a file number and a byte position. Frames are appended to the
 * <em>active</em> file; all earlier files are <em>complete</em>. Bytes are <em>live</em> while some log needs them, then <em>dead</em>.
 *
 * <p>The design rests on four rules:
 *
 * <ol>
 *   <li><b>The checkpoint and the later frames are the state.</b> Startup replays those frames
 *       ({@link io.gokafka.storage.rocksdb.shared.Replay}).
 *   <li><b>A segment's number and an index identify one entry forever.</b> Truncation and compaction write to a new segment, so all
 *       copies of an entry are interchangeable.
 *   <li><b>The index is derived.</b> Each file is indexed in one atomic write. Files missing from the index are scanned again, so a lost
 *       or corrupt index loses no data ({@link io.gokafka.storage.rocksdb.shared.OffsetIndex}).
 *   <li><b>A file is deleted last.</b> The frames that made its entries dead, and the copies of its live entries, are fsynced first
 *       ({@link io.gokafka.storage.rocksdb.shared.Reclaimer}).
 * </ol>
 *
 * <p>Under load, the active file is written around the page cache ({@link io.gokafka.storage.rocksdb.shared.DirectWrites}), which changes
 * neither its format nor its fsyncs.
 *
 * <p><b>Failure.</b> A failed write or fsync fails all logs, because the contents of the shared file are then unknown. Corruption fails
 * only the logs whose frames are affected.
 *
 * <p><b>Threading.</b> Appends and fsyncs run on their callers' threads, and call no native code of RocksDB. Platform threads write
 * checkpoints and the index, free space, and read ahead.
 */
@NullMarked
package io.gokafka.storage.rocksdb.shared;

import org.jspecify.annotations.NullMarked;
