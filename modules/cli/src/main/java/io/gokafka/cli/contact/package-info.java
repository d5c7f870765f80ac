/** Checks that a broker is listening at the bootstrap address before a command starts. */
@NullMarked
package io.gokafka.cli.contact;

import org.jspecify.annotations.NullMarked;
