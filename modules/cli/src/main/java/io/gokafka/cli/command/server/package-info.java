/** The commands that start brokers: {@code server}, {@code join} and {@code cluster}. */
@NullMarked
package io.gokafka.cli.command.server;

import org.jspecify.annotations.NullMarked;
