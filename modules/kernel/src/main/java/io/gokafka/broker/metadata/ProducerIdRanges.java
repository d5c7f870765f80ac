package io.gokafka.broker.metadata;

/**
 * Where a cluster's producer ids begin. A producer may outlive a move or a failover, and then sends its old cluster's id here. A partition
 * would take the batches of two producers with one id for repetitions. Kafka and earlier versions count from 0, so a cluster counts from a
 * place of its own in the upper half of its range. Pure.
 */
final class ProducerIdRanges {
    /** Each recovery begins a new range of ids. No cluster uses up half a range. */
    static final int RANGE_BITS = 40;

    private static final long UPPER_HALF = 1L << (RANGE_BITS - 1);

    /** Leaves each cluster 2^37 ids at least. */
    private static final long PLACES = UPPER_HALF - (1L << 37);

    private ProducerIdRanges() {}

    /** The first id of the next block. The random id of a broker's data directory chooses the place. */
    static long next(ClusterImage image) {
        long next = image.nextProducerId();
        if ((next & UPPER_HALF) != 0 || image.brokers().isEmpty()) {
            return next;
        }
        long random = image.brokers().getFirst().directory().getLeastSignificantBits();
        return (next >> RANGE_BITS << RANGE_BITS) + UPPER_HALF + Math.floorMod(random, PLACES);
    }
}
