package io.gokafka.simulation.check;

/** A record as a reader of committed records gets it. Each value is sent by one batch only. */
public record Stored(long offset, String value) {}
