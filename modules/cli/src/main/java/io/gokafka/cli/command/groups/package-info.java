/** The {@code gokafka groups} commands, for consumer groups and share groups with their members, offsets and dead letters. */
@NullMarked
package io.gokafka.cli.command.groups;

import org.jspecify.annotations.NullMarked;
