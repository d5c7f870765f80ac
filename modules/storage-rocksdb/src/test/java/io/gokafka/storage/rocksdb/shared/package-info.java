/** Tests of the shared log. */
@NullMarked
package io.gokafka.storage.rocksdb.shared;

import org.jspecify.annotations.NullMarked;
