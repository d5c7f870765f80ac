/** The wall-clock time that the brokers agree on. See {@code docs/incidents/clocks.md}. */
@NullMarked
package io.gokafka.broker.clock;

import org.jspecify.annotations.NullMarked;
