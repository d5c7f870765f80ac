package io.gokafka.simulation.cluster;

/** The kinds of faults, and of changes that an operator makes. {@link Faults} carries them out. */
enum Fault {
    /** One broker loses power. */
    CRASH,
    /** All brokers lose power. */
    CRASH_ALL,
    /**
     * One broker is away while the others lose power. Their tails are torn, and on one of them fsynced entries are corrupt. A broker with an
     * intact copy may be the last to return.
     */
    CORRUPTION,
    /** SIGTERM, and a new start. */
    RESTART,
    /** SIGSTOP, and later SIGCONT. */
    PAUSE,
    /** All followers of a coordinator's partition get SIGSTOP. The leader goes on appending until the leader notices. */
    PAUSE_FOLLOWERS,
    /** One broker cannot reach the others, in one direction or in both. Clients still reach the broker. */
    ISOLATE,
    /** One link between two brokers is broken, in one direction or in both. */
    BROKEN_LINK,
    /** Messages are lost and delayed on all links. */
    BAD_NETWORK,
    /** Requests of clients arrive seconds late. */
    LATE_REQUESTS,
    SLOW_DISK,
    FULL_DISK,
    /** No sync of a broker returns, mostly for longer than {@code disk-stall-timeout}. */
    STALLED_DISK,
    /** The wall clock of a broker jumps by up to five minutes. */
    CLOCK_JUMP,
    /** Some brokers are away for up to two hours. */
    LONG_OUTAGE,
    /** A throttle is changed, and one or many partitions, perhaps of an internal topic, are reassigned. */
    MOVE,
    /** A broker is drained, restarted, and put back into service. */
    DRAIN,
    /** A broker stays down for longer than {@code repair-after}. If the cluster can bear that, the broker's disk is lost too. */
    STAY_DOWN,
    JOIN,
    REMOVE,
    /** A broker loses all of its logs, and keeps its identity. */
    LOSE_LOGS,
    /** A broker loses its disk, and joins again under its old name. In half of the cases the broker is removed first. */
    LOSE_DISK
}
