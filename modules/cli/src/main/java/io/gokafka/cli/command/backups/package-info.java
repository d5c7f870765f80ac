/** The {@code gokafka backups} commands. */
@NullMarked
package io.gokafka.cli.command.backups;

import org.jspecify.annotations.NullMarked;
