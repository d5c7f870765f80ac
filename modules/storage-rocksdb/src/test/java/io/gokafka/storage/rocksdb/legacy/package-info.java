/** Tests of reading and converting the legacy layout. */
@NullMarked
package io.gokafka.storage.rocksdb.legacy;

import org.jspecify.annotations.NullMarked;
