/**
 * The {@code rocksdb} storage plugin. It keeps all logs in a {@linkplain io.gokafka.storage.rocksdb.shared shared log}, and converts the
 * {@linkplain io.gokafka.storage.rocksdb.legacy legacy layout} to one.
 */
@NullMarked
package io.gokafka.storage.rocksdb;

import org.jspecify.annotations.NullMarked;
