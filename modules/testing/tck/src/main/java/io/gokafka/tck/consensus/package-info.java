/** The contract of a consensus plugin, tested on three brokers in one process. */
@NullMarked
package io.gokafka.tck.consensus;

import org.jspecify.annotations.NullMarked;
