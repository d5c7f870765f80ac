/**
 * Share group membership (KIP-932): the members, and the partitions that each fetches from. Several members may have the same partition, so
 * nothing is revoked. Locks and offsets belong to the share feature.
 */
@NullMarked
package io.gokafka.broker.feature.group.share;

import org.jspecify.annotations.NullMarked;
