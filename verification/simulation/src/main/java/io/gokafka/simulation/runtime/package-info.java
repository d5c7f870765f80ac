/**
 * Runs blocking code on one thread in simulated time. Each virtual thread belongs to a {@link io.gokafka.simulation.runtime.SimulatedProcess}.
 * The seed decides which thread goes on next, and how late.
 */
@NullMarked
package io.gokafka.simulation.runtime;

import org.jspecify.annotations.NullMarked;
