/**
 * The list of features. Each feature is a module in {@code modules/features}, with a package below this one.
 */
@NullMarked
package io.gokafka.broker.feature;

import org.jspecify.annotations.NullMarked;
