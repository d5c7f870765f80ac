/** The commands {@code gokafka storage}, which work on a data directory and need no running broker. */
@NullMarked
package io.gokafka.cli.command.storage;

import org.jspecify.annotations.NullMarked;
