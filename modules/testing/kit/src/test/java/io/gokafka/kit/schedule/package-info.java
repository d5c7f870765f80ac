/** Tests of the checker. */
@NullMarked
package io.gokafka.kit.schedule;

import org.jspecify.annotations.NullMarked;
