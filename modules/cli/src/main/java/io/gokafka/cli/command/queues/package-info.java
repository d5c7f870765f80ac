/** The commands {@code gokafka queues}. A queue is a topic with a share group, so the views are those of {@code groups}. */
@NullMarked
package io.gokafka.cli.command.queues;

import org.jspecify.annotations.NullMarked;
