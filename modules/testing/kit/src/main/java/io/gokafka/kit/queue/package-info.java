/**
 * The rules of queues, for the simulation, the attack and the image tests. All times of one history are nanoseconds by
 * one clock.
 */
@NullMarked
package io.gokafka.kit.queue;

import org.jspecify.annotations.NullMarked;
