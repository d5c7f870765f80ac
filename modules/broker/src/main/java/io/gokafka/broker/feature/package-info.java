/**
 * The features, one in each package below this one. Everything else in the broker module is the kernel, or a library for features. A feature imports
 * no other feature; it uses the interfaces in {@code contract}.
 */
@NullMarked
package io.gokafka.broker.feature;

import org.jspecify.annotations.NullMarked;
