/** Tests of the storage in RocksDB. */
@NullMarked
package io.gokafka.storage.rocksdb.legacy;

import org.jspecify.annotations.NullMarked;
