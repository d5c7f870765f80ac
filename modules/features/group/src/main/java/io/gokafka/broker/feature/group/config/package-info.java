/** The settings of consumer groups: what brokers have for all of them, and what a single group may be given. */
@NullMarked
package io.gokafka.broker.feature.group.config;

import org.jspecify.annotations.NullMarked;
