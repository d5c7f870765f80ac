/**
 * Classic groups, in which the group leader computes the assignment: JoinGroup, SyncGroup, Heartbeat and LeaveGroup, as in Kafka since 0.9
 * (KIP-62, KIP-345, KIP-394, KIP-814). Only a group's last completed generation is stored ({@link
 * io.gokafka.broker.feature.group.classic.ClassicGeneration}). Joining members and parked requests exist only in the coordinator's memory.
 */
@NullMarked
package io.gokafka.broker.feature.group.classic;

import org.jspecify.annotations.NullMarked;
