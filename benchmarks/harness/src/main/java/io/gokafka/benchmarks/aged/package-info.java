/** Counts the reads and writes of a broker with much data: {@code benchmarks/aged}. */
@NullMarked
package io.gokafka.benchmarks.aged;

import org.jspecify.annotations.NullMarked;
