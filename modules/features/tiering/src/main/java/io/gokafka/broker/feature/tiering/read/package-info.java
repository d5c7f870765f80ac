/** Reads tiered records for the kernel, through a cache. Reader threads never call the object store. */
@NullMarked
package io.gokafka.broker.feature.tiering.read;

import org.jspecify.annotations.NullMarked;
