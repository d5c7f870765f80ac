/** The commands for the records that wait in schedule topics. */
@NullMarked
package io.gokafka.cli.command.schedules;

import org.jspecify.annotations.NullMarked;
