/** The laws of {@code apply}, as a seeded random test on a real broker. */
@NullMarked
package io.gokafka.distribution.apply;

import org.jspecify.annotations.NullMarked;
