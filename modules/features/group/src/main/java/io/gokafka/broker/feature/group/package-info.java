/**
 * Consumer groups: who belongs to a group, which partitions each member reads, and how far the group has read. Both of Kafka's protocols are
 * there, the classic one and that of KIP-848, and a group may change from one to the other while it has members.
 *
 * <p>The leader of a partition of {@code __consumer_offsets} runs a {@link io.gokafka.broker.feature.group.GroupCoordinator}, where every request begins:
 *
 * <ul>
 *   <li>{@code state}: what is stored of the groups, and the records that change it
 *   <li>{@code consumer}: the consumer protocol (KIP-848): joining, heartbeats, rebalances
 *   <li>{@code assign}, {@code topics}: who reads what; which topics a subscription means
 *   <li>{@code classic}: the classic protocol, whose members assign
 *   <li>{@code migration}: what the one protocol has to know of the other
 *   <li>{@code share}: the members of share groups (KIP-932), which {@code ShareMembership} drives
 *   <li>{@code config}: settings
 * </ul>
 *
 * <p>This package brings requests to the state's thread, stores what is decided ({@code GroupWriter}), answers, and keeps offsets. Those that are committed in
 * a transaction wait for its end ({@code TransactionalCommits}).
 */
@NullMarked
package io.gokafka.broker.feature.group;

import org.jspecify.annotations.NullMarked;
