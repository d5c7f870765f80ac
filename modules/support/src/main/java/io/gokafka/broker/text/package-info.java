/** Handles client-supplied text: printable names and host addresses. */
@NullMarked
package io.gokafka.broker.text;

import org.jspecify.annotations.NullMarked;
