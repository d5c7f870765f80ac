/** A contract for plugins: consensus, by groups of replicas that agree on one log. */
@NullMarked
package io.gokafka.api.consensus;

import org.jspecify.annotations.NullMarked;
