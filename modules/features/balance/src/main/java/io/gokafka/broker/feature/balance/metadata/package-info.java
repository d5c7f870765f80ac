/** The rebalancing mode and the pinned partitions in the cluster metadata. */
@NullMarked
package io.gokafka.broker.feature.balance.metadata;

import org.jspecify.annotations.NullMarked;
