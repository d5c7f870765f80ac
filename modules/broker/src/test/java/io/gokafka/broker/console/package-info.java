/** Tests of the console API. */
@NullMarked
package io.gokafka.broker.console;

import org.jspecify.annotations.NullMarked;
