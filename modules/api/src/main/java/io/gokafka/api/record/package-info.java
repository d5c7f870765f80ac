/**
 * Part of the model of requests: the record batch of Kafka's format v2 (magic 2): the unit that is sent, stored, replicated and read.
 * {@link io.gokafka.api.record.RecordCodec} is a contract for plugins.
 */
@NullMarked
package io.gokafka.api.record;

import org.jspecify.annotations.NullMarked;
