/** The CLI's entry point, which finds and runs a command, and turns a failure into one line and an exit code. */
@NullMarked
package io.gokafka.cli;

import org.jspecify.annotations.NullMarked;
