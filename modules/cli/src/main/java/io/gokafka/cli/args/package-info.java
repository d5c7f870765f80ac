/** Parses a command line and binds it to a command's fields. */
@NullMarked
package io.gokafka.cli.args;

import org.jspecify.annotations.NullMarked;
