/** What both layouts need: the settings, and safe calls into RocksDB's native library. */
@NullMarked
package io.gokafka.storage.rocksdb.common;

import org.jspecify.annotations.NullMarked;
