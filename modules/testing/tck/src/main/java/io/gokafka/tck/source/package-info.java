/** The contract of a source plugin, and a source in memory for tests of links. */
@NullMarked
package io.gokafka.tck.source;

import org.jspecify.annotations.NullMarked;
