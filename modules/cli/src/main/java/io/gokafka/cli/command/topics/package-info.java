/** The commands {@code gokafka topics}: topics, their settings, and the reassignment of their partitions. */
@NullMarked
package io.gokafka.cli.command.topics;

import org.jspecify.annotations.NullMarked;
