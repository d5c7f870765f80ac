/** What simulated Kafka clients were told, and the rules that the logs must agree with at the end of a run. */
@NullMarked
package io.gokafka.simulation.check;

import org.jspecify.annotations.NullMarked;
