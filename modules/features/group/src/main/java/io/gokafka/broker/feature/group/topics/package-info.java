/** Resolves subscriptions, by name or by pattern, to topics. */
@NullMarked
package io.gokafka.broker.feature.group.topics;

import org.jspecify.annotations.NullMarked;
