/**
 * Confluent's REST API at {@code registry-addr}. Each route sends ordinary registry requests, so permissions and rules are not duplicated
 * here.
 */
@NullMarked
package io.gokafka.broker.feature.schema.rest;

import org.jspecify.annotations.NullMarked;
