/** The settings, and safe calls into RocksDB's native library, for both the shared log and the legacy reader. */
@NullMarked
package io.gokafka.storage.rocksdb.common;

import org.jspecify.annotations.NullMarked;
