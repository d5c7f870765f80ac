/** The {@code gokafka storage} commands, which work on a data directory without a running broker. */
@NullMarked
package io.gokafka.cli.command.storage;

import org.jspecify.annotations.NullMarked;
