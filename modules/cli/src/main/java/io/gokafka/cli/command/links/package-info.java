/** The {@code gokafka links} commands, which mirror topics from another cluster and promote them. */
@NullMarked
package io.gokafka.cli.command.links;

import org.jspecify.annotations.NullMarked;
