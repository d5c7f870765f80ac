/** Reads another schema registry by its REST API, for links and for the command {@code schemas import}. */
@NullMarked
package io.gokafka.broker.registry;

import org.jspecify.annotations.NullMarked;
