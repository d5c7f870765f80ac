/**
 * The interfaces through which one feature uses another. One feature {@linkplain io.gokafka.broker.extension.FeatureContext#provide
 * provides} an implementation, and the features that look it up must also work without it.
 */
@NullMarked
package io.gokafka.broker.feature.contract;

import org.jspecify.annotations.NullMarked;
