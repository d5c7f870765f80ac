/** Counts what a broker does, writes it for Prometheus, and sets how much is logged. See {@code docs/operations/monitoring.md}. */
@NullMarked
package io.gokafka.broker.feature.management.metrics;

import org.jspecify.annotations.NullMarked;
