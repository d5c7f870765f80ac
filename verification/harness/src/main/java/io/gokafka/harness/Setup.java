package io.gokafka.harness;

import io.gokafka.harness.fault.Faults;

/**
 * The cluster of one run. The seed chooses what the command line leaves open. Any ten seeds in a row have each choice
 * and its opposite.
 *
 * <p>Two of five seeds have five brokers instead of three. Every third seed has TLS on all ports, and clients that log
 * in. In three of seven seeds, the brokers believe that they have 16 processors.
 *
 * @param brokers how many brokers the cluster begins with
 * @param tls whether the brokers have {@code security=required}
 * @param processors how many processors each broker believes it has; {@value #OF_THE_MACHINE} for the true number
 */
record Setup(int brokers, boolean tls, int processors) {
    static final int OF_THE_MACHINE = 0;
    private static final int MANY_PROCESSORS = 16;

    /**
     * Chooses for a seed. The pipeline, the year and the runs of downtime are on three plain brokers unless the options say otherwise.
     *
     * @param tlsIsPossible false behind proxies, which must read what brokers send
     */
    static Setup of(Options options, long seed, boolean tlsIsPossible) {
        boolean varies = !options.isPipeline() && !options.isYear() && !options.isDowntime();
        boolean five = varies && (Faults.isTurnOfTwoDown(seed) || Math.floorMod(seed, 5) == 1);
        boolean tls = varies && tlsIsPossible && !options.plain && Math.floorMod(seed, 3) == 0;
        boolean many = varies && Math.floorMod(seed, 7) % 2 == 1;
        return new Setup(
                options.brokers != null ? options.brokers : five ? 5 : 3,
                options.tls || tls,
                options.processors != null ? options.processors : many ? MANY_PROCESSORS : OF_THE_MACHINE);
    }

    /** The flags that force this setup. */
    String flags() {
        return "--brokers " + brokers + (tls ? " --tls" : " --plain") + " --processors " + processors;
    }
}
