/** The rules of scheduled records, for the simulation, the attack and the image tests. */
@NullMarked
package io.gokafka.kit.schedule;

import org.jspecify.annotations.NullMarked;
