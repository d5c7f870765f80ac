/**
 * Reads the legacy layout, in which one RocksDB database holds whole logs, and converts it to a shared log. Directories that were created
 * below feature level 13 have this layout.
 *
 * <pre>
 * db/       the database; see {@link io.gokafka.storage.rocksdb.legacy.LegacyLog} for its keys
 * synced    the last fsynced sequence number
 * damaged   present if a running broker found the database corrupt
 * </pre>
 *
 * <p>Start reading at {@link io.gokafka.storage.rocksdb.legacy.LayoutConversion}.
 */
@NullMarked
package io.gokafka.storage.rocksdb.legacy;

import org.jspecify.annotations.NullMarked;
