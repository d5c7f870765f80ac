/**
 * What the kernel knows of features. A {@link io.gokafka.broker.extension.BrokerFeature} gets a {@link io.gokafka.broker.extension.FeatureContext},
 * and adds its parts there. The features themselves are in {@code io.gokafka.broker.feature}.
 */
@NullMarked
package io.gokafka.broker.extension;

import org.jspecify.annotations.NullMarked;
