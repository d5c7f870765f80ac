/** The commands {@code gokafka backups}. */
@NullMarked
package io.gokafka.cli.command.backups;

import org.jspecify.annotations.NullMarked;
