/** The registry's decisions, as pure functions of its state. They run on the state's thread. */
@NullMarked
package io.gokafka.broker.feature.schema.decision;

import org.jspecify.annotations.NullMarked;
