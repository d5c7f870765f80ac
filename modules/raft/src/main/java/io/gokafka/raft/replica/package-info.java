/** The parts that both plugins build a replica from: its thread, fsyncs, snapshots, throttles and recovery. */
@NullMarked
package io.gokafka.raft.replica;

import org.jspecify.annotations.NullMarked;
