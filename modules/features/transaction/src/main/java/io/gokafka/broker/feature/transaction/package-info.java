/**
 * Transactions across partitions: their coordinators, verification and markers.
 *
 * <p>Every request starts at the {@link io.gokafka.broker.feature.transaction.TransactionCoordinator} on the leader of a {@code
 * __transaction_state} partition.
 *
 * <ul>
 *   <li>{@code InitDecisions}, {@code JoinDecisions} and {@code EndDecisions} decide what a producer may do, as functions of its stored state ({@link
 *       io.gokafka.broker.feature.transaction.TransactionalProducer})
 *   <li>{@code ProducerWriter} stores the decision and responds
 *   <li>{@code MarkerTracker} and {@link io.gokafka.broker.feature.transaction.MarkerSender} send the markers until each partition has written its
 *       own
 *   <li>{@code TransactionMaintenance} does the background work: it finishes the previous coordinator's transactions, aborts timed-out ones and expires IDs
 * </ul>
 *
 * <p>Partitions and groups verify that they are part of a transaction through {@link io.gokafka.broker.partition.write.TransactionCheck}.
 */
@NullMarked
package io.gokafka.broker.feature.transaction;

import org.jspecify.annotations.NullMarked;
