/** Measures how long Kafka's clients wait during one fault. The attack judges these waits, and the benchmark of downtime prints them. */
@NullMarked
package io.gokafka.harness.downtime;

import org.jspecify.annotations.NullMarked;
