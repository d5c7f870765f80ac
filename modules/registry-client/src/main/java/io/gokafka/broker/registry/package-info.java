/** Reads another schema registry through its REST API, for links and {@code schemas import}. */
@NullMarked
package io.gokafka.broker.registry;

import org.jspecify.annotations.NullMarked;
