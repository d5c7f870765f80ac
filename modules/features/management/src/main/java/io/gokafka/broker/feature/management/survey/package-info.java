/**
 * Collects the figures of all brokers in the background: sizes, rates, lag, and what needs attention. Metrics, the console and {@code
 * gokafka status} show the same {@code Survey}.
 */
@NullMarked
package io.gokafka.broker.feature.management.survey;

import org.jspecify.annotations.NullMarked;
