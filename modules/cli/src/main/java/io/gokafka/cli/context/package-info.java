/** The clusters that a user has saved by name. */
@NullMarked
package io.gokafka.cli.context;

import org.jspecify.annotations.NullMarked;
