/**
 * Copies the records of a link's topics. Each partition is copied by its leader, which reads the source as a consumer does. The end of the
 * partition's log is the position, so a new leader goes on without any handover. {@link io.gokafka.broker.feature.links.copy.PartitionCopies} is
 * what the rest of the feature sees.
 */
@NullMarked
package io.gokafka.broker.feature.links.copy;

import org.jspecify.annotations.NullMarked;
