/** Produces and consumes the same records through each client interface. */
@NullMarked
package io.gokafka.benchmarks.interfaces;

import org.jspecify.annotations.NullMarked;
