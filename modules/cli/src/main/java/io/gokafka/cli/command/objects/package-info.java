/** The {@code gokafka object-store} commands. */
@NullMarked
package io.gokafka.cli.command.objects;

import org.jspecify.annotations.NullMarked;
