package io.gokafka.raft.replica;

/** A sync of a group's log, which runs outside of the group's mailbox. No method throws: the group learns of a failure. For any one thread. */
public interface PendingSync extends Runnable {
    /** Tries to join a sync that many logs share, and returns whether the storage allows that. Does not wait for the disk. */
    boolean share();

    /** Waits for the shared sync. Returns false when the log needs a sync of its own after all. */
    boolean awaitShared();

    /** Waits until the log is synced, in either way. */
    void await();

    /** Tells the group the outcome, once the log is synced. */
    void report();

    @Override
    default void run() {
        await();
        report();
    }
}
