/** What the commands of all nouns share: the contract of a command, the connection to a cluster, and common flags and views. */
@NullMarked
package io.gokafka.cli.command.shared;

import org.jspecify.annotations.NullMarked;
