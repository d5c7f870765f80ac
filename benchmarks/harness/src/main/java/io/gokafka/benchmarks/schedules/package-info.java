/** Measures scheduled records with the clients of Apache Kafka. */
@NullMarked
package io.gokafka.benchmarks.schedules;

import org.jspecify.annotations.NullMarked;
