package io.gokafka.broker.tier;

/** An aborted transaction, from its first record to its marker. */
public record AbortedRange(long producerId, long firstOffset, long markerOffset) {}
