/** The plugin {@code consensus=builtin}: connects the replicas of the built-in engine to the JGroups channel. */
@NullMarked
package io.gokafka.consensus.builtin;

import org.jspecify.annotations.NullMarked;
