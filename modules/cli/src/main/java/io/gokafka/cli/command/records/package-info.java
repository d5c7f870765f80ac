/** The {@code gokafka produce} and {@code gokafka consume} commands. */
@NullMarked
package io.gokafka.cli.command.records;

import org.jspecify.annotations.NullMarked;
