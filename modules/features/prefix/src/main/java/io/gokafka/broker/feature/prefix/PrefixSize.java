package io.gokafka.broker.feature.prefix;

/**
 * What the topics of a prefix store.
 *
 * @param bytes the sum of the partitions' last known sizes
 * @param unmeasured how many partitions no leader has reported in the last round
 * @param isWhole whether each partition has a known size
 */
record PrefixSize(long bytes, int unmeasured, boolean isWhole) {}
