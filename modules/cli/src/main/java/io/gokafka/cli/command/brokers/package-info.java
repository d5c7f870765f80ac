/** The commands {@code gokafka brokers} and {@code gokafka status}, which show and change a running cluster. */
@NullMarked
package io.gokafka.cli.command.brokers;

import org.jspecify.annotations.NullMarked;
