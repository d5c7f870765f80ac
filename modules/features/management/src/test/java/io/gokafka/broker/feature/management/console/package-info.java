/** Tests of the console API. */
@NullMarked
package io.gokafka.broker.feature.management.console;

import org.jspecify.annotations.NullMarked;
