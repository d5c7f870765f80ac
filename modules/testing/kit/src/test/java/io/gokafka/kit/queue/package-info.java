/** Tests of the checker. */
@NullMarked
package io.gokafka.kit.queue;

import org.jspecify.annotations.NullMarked;
