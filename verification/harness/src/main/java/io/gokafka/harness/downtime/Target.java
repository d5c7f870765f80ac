package io.gokafka.harness.downtime;

/**
 * Where a fault hits.
 *
 * @param victim the number of the faulty broker
 * @param peer the broker at the other end of the victim's faulty link
 */
record Target(int victim, int peer) {
    /** Counts from the controller, so that a seed hits the same roles in each run. Successive seeds take each link in each direction. */
    static Target of(long seed, int brokers, int controller) {
        int victim = (controller - 1 + Math.floorMod(seed, brokers)) % brokers;
        int distance = 1 + Math.floorMod(Math.floorDiv(seed, brokers), brokers - 1);
        return new Target(victim + 1, (victim + distance) % brokers + 1);
    }
}
