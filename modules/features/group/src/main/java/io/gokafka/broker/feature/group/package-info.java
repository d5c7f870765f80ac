/**
 * Consumer groups: their members, the partitions that each reads, and their committed offsets. Both of Kafka's protocols are supported, the
 * classic one and that of KIP-848, and a group can switch between them while it has members.
 *
 * <p>Every request starts at the {@link io.gokafka.broker.feature.group.GroupCoordinator} on the leader of a {@code __consumer_offsets}
 * partition. The subpackages are:
 *
 * <ul>
 *   <li>{@code state}: the stored groups, and the records that change them
 *   <li>{@code consumer}: the consumer protocol (KIP-848), with joins, heartbeats and rebalances
 *   <li>{@code assign}, {@code topics}: the assignors, and the topics that a subscription resolves to
 *   <li>{@code classic}: the classic protocol, in which a member computes the assignment
 *   <li>{@code migration}: what each protocol must know about the other
 *   <li>{@code share}: share group membership (KIP-932), which {@code ShareMembership} drives
 *   <li>{@code config}: settings
 * </ul>
 *
 * <p>This package runs requests on the state's thread, stores the decisions ({@code GroupWriter}), responds, and manages offsets. Offsets
 * committed in a transaction stay pending until it ends ({@code TransactionalCommits}).
 */
@NullMarked
package io.gokafka.broker.feature.group;

import org.jspecify.annotations.NullMarked;
