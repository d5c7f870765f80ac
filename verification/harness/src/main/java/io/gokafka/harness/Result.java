package io.gokafka.harness;

/** What the command tells of a run, with either workload. */
interface Result {
    /** Whether every promise was kept. */
    boolean holds();

    /** One line for people. */
    String line();

    /** The report. */
    String text();
}
