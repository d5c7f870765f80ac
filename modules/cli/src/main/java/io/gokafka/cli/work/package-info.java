/** Runs a command for each job of a queue, for {@code queues work}. */
@NullMarked
package io.gokafka.cli.work;

import org.jspecify.annotations.NullMarked;
