package io.gokafka.broker.feature.prefix;

/**
 * The size of a prefix's topics.
 *
 * @param bytes the sum of the partitions' last known sizes
 * @param unmeasured how many partitions no leader reported in the last round
 * @param isWhole whether every partition has a known size
 */
record PrefixSize(long bytes, int unmeasured, boolean isWhole) {}
