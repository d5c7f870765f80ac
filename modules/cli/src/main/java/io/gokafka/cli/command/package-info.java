/** The list of all commands, with help, completion and aliases. Each subpackage has the commands of one noun, one class each. */
@NullMarked
package io.gokafka.cli.command;

import org.jspecify.annotations.NullMarked;
