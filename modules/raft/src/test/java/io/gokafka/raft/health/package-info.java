/** Heartbeats and suspects, in simulated time. */
@NullMarked
package io.gokafka.raft.health;

import org.jspecify.annotations.NullMarked;
