/**
 * Rebalancing, repair and draining. On the metadata leader, the {@code Balancer} watches the brokers, runs the planner, and starts the
 * plan's steps as ordinary reassignments, a few at a time. On a drained broker, the kernel's {@code LeaderEviction} hands off leadership.
 *
 * <p>The metadata stores the mode, the pins, and the drained and lost brokers. Plans are not stored; a new leader plans again.
 */
@NullMarked
package io.gokafka.broker.feature.balance;

import org.jspecify.annotations.NullMarked;
