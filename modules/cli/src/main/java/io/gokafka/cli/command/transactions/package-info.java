/** The {@code gokafka transactions} commands, which inspect and abort transactions. */
@NullMarked
package io.gokafka.cli.command.transactions;

import org.jspecify.annotations.NullMarked;
