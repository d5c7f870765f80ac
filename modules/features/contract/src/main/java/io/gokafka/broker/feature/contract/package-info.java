/**
 * The interfaces through which one feature uses another. One feature {@linkplain io.gokafka.broker.extension.FeatureContext#provide provides} an
 * implementation. A feature that looks for the implementation also works without it.
 */
@NullMarked
package io.gokafka.broker.feature.contract;

import org.jspecify.annotations.NullMarked;
