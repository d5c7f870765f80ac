/** The {@code gokafka brokers} and {@code gokafka status} commands, which inspect and change a running cluster. */
@NullMarked
package io.gokafka.cli.command.brokers;

import org.jspecify.annotations.NullMarked;
