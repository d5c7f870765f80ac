/**
 * Reports incidents in the broker's log, in a few lines regardless of the number of partitions. {@code IncidentWatch} observes the cluster,
 * {@code IncidentLog} decides which changes to log, and {@code PauseWatch} detects process pauses.
 */
@NullMarked
package io.gokafka.broker.feature.management.incident;

import org.jspecify.annotations.NullMarked;
