/** Measures the schema registry with many versions. */
@NullMarked
package io.gokafka.benchmarks.schemas;

import org.jspecify.annotations.NullMarked;
