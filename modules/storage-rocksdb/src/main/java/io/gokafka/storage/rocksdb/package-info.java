/**
 * The storage {@code rocksdb}. The provider chooses a directory's layout: the {@linkplain io.gokafka.storage.rocksdb.shared shared log}, or the
 * {@linkplain io.gokafka.storage.rocksdb.legacy database of whole logs} that earlier versions read.
 */
@NullMarked
package io.gokafka.storage.rocksdb;

import org.jspecify.annotations.NullMarked;
