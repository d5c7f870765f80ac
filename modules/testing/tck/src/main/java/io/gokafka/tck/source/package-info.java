/** The contract of a source plugin, and an in-memory source for testing links. */
@NullMarked
package io.gokafka.tck.source;

import org.jspecify.annotations.NullMarked;
