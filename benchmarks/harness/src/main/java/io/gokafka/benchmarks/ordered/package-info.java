/** Measures a queue that is ordered by key, beside an unordered queue and a consumer group. */
@NullMarked
package io.gokafka.benchmarks.ordered;

import org.jspecify.annotations.NullMarked;
