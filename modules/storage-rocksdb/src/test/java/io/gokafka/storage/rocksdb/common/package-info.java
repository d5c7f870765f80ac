/** Tests of the calls into RocksDB. */
@NullMarked
package io.gokafka.storage.rocksdb.common;

import org.jspecify.annotations.NullMarked;
