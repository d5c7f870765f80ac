/** The rules notice each kind of wrong history. */
@NullMarked
package io.gokafka.simulation.check;

import org.jspecify.annotations.NullMarked;
