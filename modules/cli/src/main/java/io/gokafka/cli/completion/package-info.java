/** Completion scripts for bash, zsh and fish, generated from the commands' declarations. */
@NullMarked
package io.gokafka.cli.completion;

import org.jspecify.annotations.NullMarked;
