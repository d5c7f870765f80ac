/**
 * Tells incidents in the broker's log, in a few lines whatever the number of partitions. {@code IncidentWatch} observes the cluster, and
 * {@code IncidentLog} decides which changes get a line. {@code PauseWatch} notices that this process did not run.
 */
@NullMarked
package io.gokafka.broker.feature.management.incident;

import org.jspecify.annotations.NullMarked;
