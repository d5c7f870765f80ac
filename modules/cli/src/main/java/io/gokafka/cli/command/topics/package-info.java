/** The {@code gokafka topics} commands, for topics, their settings and partition reassignments. */
@NullMarked
package io.gokafka.cli.command.topics;

import org.jspecify.annotations.NullMarked;
