/** The list of all commands, with help, completion and aliases. Each subpackage holds the commands of one noun, one per class. */
@NullMarked
package io.gokafka.cli.command;

import org.jspecify.annotations.NullMarked;
