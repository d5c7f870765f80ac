/** Prometheus metrics and log levels. See {@code docs/operations/monitoring.md}. */
@NullMarked
package io.gokafka.broker.feature.management.metrics;

import org.jspecify.annotations.NullMarked;
