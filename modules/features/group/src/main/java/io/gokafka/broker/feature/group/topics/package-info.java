/**
 * Which topics a subscription means: names, and patterns that clients send.
 */
@NullMarked
package io.gokafka.broker.feature.group.topics;

import org.jspecify.annotations.NullMarked;
