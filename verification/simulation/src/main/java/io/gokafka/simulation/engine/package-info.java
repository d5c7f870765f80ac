/** Connects the real replicas of both consensus engines to a simulated network, as their plugins connect them to JGroups. */
@NullMarked
package io.gokafka.simulation.engine;

import org.jspecify.annotations.NullMarked;
