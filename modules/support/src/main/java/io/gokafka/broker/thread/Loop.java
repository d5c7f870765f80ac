package io.gokafka.broker.thread;

/**
 * Background work that a broker gives a thread of its own. A test can run it step by step on the test's thread instead, so that nothing happens
 * between two lines of the test.
 *
 * <p>Threading: a loop is either begun or stepped, never both. One thread at a time steps it.
 */
public interface Loop {
    /** Decides who runs a new loop. */
    interface Driver {
        /** Gives each loop its own thread. */
        Driver THREADS = Loop::begin;

        /** Takes over a loop that has not been started. */
        void drive(Loop loop);
    }

    /** Starts the loop's thread. Call this at most once. */
    void begin();

    /** Runs one round on the caller's thread, and returns whether there was work waiting for it. */
    boolean step() throws InterruptedException;
}
