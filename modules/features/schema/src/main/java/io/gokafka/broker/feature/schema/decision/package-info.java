/** What the registry's requests come to, given the state. Pure; runs on the state's thread. */
@NullMarked
package io.gokafka.broker.feature.schema.decision;

import org.jspecify.annotations.NullMarked;
