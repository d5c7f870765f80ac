/** Finds the console's files, which are the resources in {@code web}. */
@NullMarked
package io.gokafka.console;

import org.jspecify.annotations.NullMarked;
