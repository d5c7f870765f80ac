/**
 * The membership of share groups (KIP-932): who belongs to a group, and from which partitions each member fetches. Several members may have the
 * same partition, so nothing is revoked. The locks and offsets of share groups belong to the share feature.
 */
@NullMarked
package io.gokafka.broker.feature.group.share;

import org.jspecify.annotations.NullMarked;
