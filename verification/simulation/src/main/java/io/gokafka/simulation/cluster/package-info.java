/** Whole brokers in a simulation: their machines, plugins for simulated disks and networks, and the faults. */
@NullMarked
package io.gokafka.simulation.cluster;

import org.jspecify.annotations.NullMarked;
