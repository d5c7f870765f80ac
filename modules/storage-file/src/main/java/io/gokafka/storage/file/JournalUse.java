package io.gokafka.storage.file;

import java.util.concurrent.Executor;

/**
 * When a {@link Journal} is used.
 *
 * @param fewest how many syncs have to run at once, unless a sync is very small
 * @param settling runs what has logs sync their segments, when a file is full
 */
record JournalUse(int fewest, Executor settling) {
    /** When there is something to share: a large lone sync is cheaper in the segment, which is written once. */
    static final JournalUse WHEN_SHARED =
            new JournalUse(2, task -> Thread.ofVirtual().name("storage-journal").start(task));

    /** Always, and all is done in its order: for tests. */
    static final JournalUse ALWAYS = new JournalUse(1, Runnable::run);
}
