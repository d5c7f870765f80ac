/**
 * Cluster links mirror another cluster's topics, preserving offsets, until the topics are promoted. The metadata stores the links and the
 * state of each mirror topic. The metadata leader follows the source's topics and groups and drives promotions, and each partition's leader
 * copies the records.
 */
@NullMarked
package io.gokafka.broker.feature.links;

import org.jspecify.annotations.NullMarked;
