package io.gokafka.client;

/** Where a consumer starts in a partition if its group has no committed offset there, or if that offset is out of range. */
public enum StartFrom {
    /** At the first available record. */
    EARLIEST,
    /** After the last record, so that only new ones are read. */
    LATEST
}
