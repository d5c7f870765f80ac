/** The commands {@code gokafka tiering}. */
@NullMarked
package io.gokafka.cli.command.tiering;

import org.jspecify.annotations.NullMarked;
