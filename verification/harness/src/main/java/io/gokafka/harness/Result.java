package io.gokafka.harness;

/** What the command tells of a run, with any workload. */
interface Result {
    /** Whether every promise was kept. */
    boolean holds();

    /** One line for people. */
    String line();

    /** The report. */
    String text();

    /** A result that has nothing but its texts. */
    record Plain(boolean holds, String line, String text) implements Result {}
}
