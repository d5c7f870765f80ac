/**
 * Heartbeats between each pair of brokers, shared by all groups: which peers answer, which links are broken, and which brokers are suspect.
 * {@link io.gokafka.raft.health.PeerMonitor} is the entry. See {@code docs/development/failure-detection.md}.
 */
@NullMarked
package io.gokafka.raft.health;

import org.jspecify.annotations.NullMarked;
