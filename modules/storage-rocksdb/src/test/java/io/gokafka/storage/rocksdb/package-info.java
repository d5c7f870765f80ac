/** Tests of the provider. */
@NullMarked
package io.gokafka.storage.rocksdb;

import org.jspecify.annotations.NullMarked;
