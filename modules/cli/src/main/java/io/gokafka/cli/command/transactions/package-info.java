/** The commands {@code gokafka transactions}, which show and abort transactions. */
@NullMarked
package io.gokafka.cli.command.transactions;

import org.jspecify.annotations.NullMarked;
