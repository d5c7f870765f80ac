/** The {@code gokafka queues} commands. A queue is a topic with a share group, so they use the views in {@code groups}. */
@NullMarked
package io.gokafka.cli.command.queues;

import org.jspecify.annotations.NullMarked;
