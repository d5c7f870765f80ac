/**
 * Link requests, and the metadata leader's work for them. A {@code LinkRunner} follows one source's topics, offsets and ACLs, and drives
 * promotions. Partition leaders learn of each step from the metadata, and {@code LeaderPoller} polls them for their progress.
 */
@NullMarked
package io.gokafka.broker.feature.links.control;

import org.jspecify.annotations.NullMarked;
