/** The commands {@code gokafka links}, which copy topics from another cluster and promote the copies. */
@NullMarked
package io.gokafka.cli.command.links;

import org.jspecify.annotations.NullMarked;
