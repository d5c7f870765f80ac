/** The security commands: {@code gokafka secure}, {@code users}, {@code acls}, {@code quotas}, {@code limits} and {@code usage}. */
@NullMarked
package io.gokafka.cli.command.security;

import org.jspecify.annotations.NullMarked;
