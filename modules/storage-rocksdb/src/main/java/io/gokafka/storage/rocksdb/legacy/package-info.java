/**
 * The layout below feature level 13: whole logs in one RocksDB database. A directory with this layout keeps it until an operator converts the
 * directory.
 *
 * <pre>
 * &lt;directory&gt;/db       the database
 * &lt;directory&gt;/synced   up to which change the write-ahead log was synced, see {@link io.gokafka.storage.rocksdb.legacy.SyncedMark}
 * </pre>
 *
 * <p>A replica has a number, which is never used again; the keys of all that it has begin with it ({@link
 * io.gokafka.storage.rocksdb.legacy.Keys}). For each entry there is its batch, byte for byte, and a record of where it stands ({@link
 * io.gokafka.storage.rocksdb.legacy.StoredPosition}), both under its index. What grows with the index in those records is found by
 * bisection: an offset, a time, a byte. There is no second index that could disagree with the first.
 *
 * <p><b>Durability and failure.</b> Every change is one atomic write; it is durable once a later sync has returned ({@link
 * io.gokafka.storage.rocksdb.legacy.Journal}). When a write or a sync fails, <em>all</em> logs of the broker have failed: they share
 * the write-ahead log, and what it holds on disk is unknown from then on. Only opening it again helps, which writes again and
 * syncs what it finds. Damage is found by the checksums of RocksDB's blocks and blobs, when it is read; damage of the
 * write-ahead log at the start.
 *
 * <p><b>Threading.</b> Calls go into native code, which holds the carrier of a virtual thread. Writes and look-ups are short as a rule, and {@link
 * io.gokafka.storage.rocksdb.common.NativeCalls} keeps those that are not from holding up others; a sync runs on a platform thread of its own. Native memory is freed when the last call that uses it has
 * ended ({@link io.gokafka.storage.rocksdb.common.Leases}), so a late call gets an exception rather than a crash.
 */
@NullMarked
package io.gokafka.storage.rocksdb.legacy;

import org.jspecify.annotations.NullMarked;
