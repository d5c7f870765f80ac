/** What all commands share: the command contract, the connection to a cluster, and common flags and views. */
@NullMarked
package io.gokafka.cli.command.shared;

import org.jspecify.annotations.NullMarked;
