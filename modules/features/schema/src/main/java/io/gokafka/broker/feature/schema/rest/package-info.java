/** Confluent's REST API at {@code registry-addr}. Each route sends the registry's requests, so rights and rules are not repeated here. */
@NullMarked
package io.gokafka.broker.feature.schema.rest;

import org.jspecify.annotations.NullMarked;
