/** Reads tiered records for the kernel, through a cache. No reader's thread calls the object store. */
@NullMarked
package io.gokafka.broker.feature.tiering.read;

import org.jspecify.annotations.NullMarked;
