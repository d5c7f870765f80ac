/** The command {@code benchmarks/partitions}: what thousands of partitions cost, and how soon they are back after a SIGKILL. */
@NullMarked
package io.gokafka.benchmarks.partitions;

import org.jspecify.annotations.NullMarked;
