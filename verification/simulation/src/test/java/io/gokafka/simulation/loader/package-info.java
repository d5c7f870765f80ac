/** Blocking code runs in simulated time. */
@NullMarked
package io.gokafka.simulation.loader;

import org.jspecify.annotations.NullMarked;
