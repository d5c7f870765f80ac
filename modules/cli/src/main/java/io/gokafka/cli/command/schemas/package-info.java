/** The {@code gokafka schemas} commands, for the schema registry. */
@NullMarked
package io.gokafka.cli.command.schemas;

import org.jspecify.annotations.NullMarked;
