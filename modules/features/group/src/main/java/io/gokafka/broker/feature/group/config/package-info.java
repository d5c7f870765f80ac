/** Consumer group settings: the broker's defaults and the per-group overrides. */
@NullMarked
package io.gokafka.broker.feature.group.config;

import org.jspecify.annotations.NullMarked;
