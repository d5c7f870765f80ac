/** The commands {@code gokafka secure}, {@code users}, {@code acls} and {@code quotas}. */
@NullMarked
package io.gokafka.cli.command.security;

import org.jspecify.annotations.NullMarked;
