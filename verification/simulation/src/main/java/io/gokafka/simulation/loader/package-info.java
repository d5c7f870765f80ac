/**
 * Loads the broker for a simulation. Calls that reach a clock, a timer, chance or a socket are redirected to stand-ins while a class is
 * loaded. The source of the broker therefore needs nothing for the simulation, and a new part of the broker is simulated as it is.
 */
@NullMarked
package io.gokafka.simulation.loader;

import org.jspecify.annotations.NullMarked;
