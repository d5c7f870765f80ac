/** The {@code gokafka schedules} commands, for the records waiting in schedule topics. */
@NullMarked
package io.gokafka.cli.command.schedules;

import org.jspecify.annotations.NullMarked;
