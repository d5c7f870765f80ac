/** The {@code gokafka tiering} commands. */
@NullMarked
package io.gokafka.cli.command.tiering;

import org.jspecify.annotations.NullMarked;
