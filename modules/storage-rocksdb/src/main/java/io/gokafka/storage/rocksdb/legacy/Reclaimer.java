package io.gokafka.storage.rocksdb.legacy;

import io.gokafka.api.storage.StorageException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Gives back the disk space of entries that were dropped. RocksDB does that as it merges tables, which it has no reason to do where nothing is
 * written any more; and batches of many logs share a blob file, of which it deletes none while a single one is needed. So, some time after
 * something was dropped, and after a start, this compares what the disk holds with what the logs need. When that is much more, it has the
 * deletions merged with what they delete; when it still is, it has the needed batches moved out of the oldest files.
 *
 * <p>What was done is noted nowhere: after a restart the comparison says what is left to do.
 *
 * <p><b>Threading.</b> It has a platform thread, which works half of the time at most, so that RocksDB gets to what writers wait for.
 */
final class Reclaimer implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Reclaimer.class.getName());
    private static final long MIB = 1L << 20;
    /** How long what was dropped may wait for more of it. */
    private static final Duration INTERVAL = Duration.ofSeconds(20);
    /** How long it waits when something has failed, or there was no room. */
    private static final Duration RETRY = Duration.ofMinutes(1);
    /** The time for looking is at most this part of all time. */
    private static final int SELDOM = 50;
    /** Less is not worth any work. */
    private static final long LITTLE = 16 * MIB;
    /** So many bytes are moved at a time, or an eighth of what is needed. */
    private static final long MOVED = 256 * MIB;

    private final Database database;
    private final Merger merger;
    private final Duration interval;
    private final LongUnaryOperator pauseAfter;
    private final Thread thread;
    private final CountDownLatch closing = new CountDownLatch(1);
    /** Held in vain when the last work had ended: not worth more, until more was dropped. */
    private long left;
    /** Held in vain, it seemed, after all files had been written again: what the comparison does not know of. */
    private long unexplained;
    /** How many nanoseconds the last look at all logs took. */
    private long looked;

    private String told = "";

    /** Begins to look, now and then, in the background. */
    Reclaimer(Database database) {
        this(database, INTERVAL);
    }

    /** @param interval how long what was dropped may wait for more of it */
    Reclaimer(Database database, Duration interval) {
        this(database, interval, LongUnaryOperator.identity());
    }

    /** @param pauseAfter gives the pause after a step of work from the step's duration, both in nanoseconds */
    Reclaimer(Database database, Duration interval, LongUnaryOperator pauseAfter) {
        this.pauseAfter = pauseAfter;
        this.database = database;
        this.merger = database.merger();
        this.interval = interval;
        this.thread = Thread.ofPlatform().daemon().name("rocksdb-reclaim").unstarted(this::run);
        thread.start();
    }

    private void run() {
        long seen = -1;
        long pause = interval.toNanos();
        while (!isClosingWithin(pause)) {
            long drops = database.drops();
            pause = interval.toNanos();
            if (drops != seen && reclaimOrTell()) {
                seen = drops;
                pause = Math.max(pause, SELDOM * looked);
            } else if (drops != seen) {
                pause = RETRY.toNanos();
            }
        }
    }

    /** Returns whether all was done that could be. */
    private boolean reclaimOrTell() {
        try {
            reclaim();
            told = "";
            return true;
        } catch (StorageException e) {
            String why = String.valueOf(e.getMessage());
            if (!isClosingWithin(0) && !why.equals(told)) {
                LOG.log(Level.WARNING, "the disk space of deleted records is not given back yet: {0}", why);
                told = why;
            }
            return false;
        }
    }

    private LiveEntries look() {
        long begin = System.nanoTime();
        LiveEntries live = LiveEntries.of(database);
        looked = System.nanoTime() - begin;
        return live;
    }

    /** Compares, and gives back what is worth it. */
    private void reclaim() {
        LiveEntries live = look();
        left = Math.min(left, excess(live));
        if (excess(live) - left <= LITTLE + live.bytes() / 8) {
            return;
        }
        // Were there no space for this, all logs would fail.
        checkRoom(MIB + database.property("rocksdb.cur-size-all-mem-tables"));
        merger.flush();
        for (LiveEntries.Gap gap : live.gaps()) {
            for (Family family : List.of(Family.POSITIONS, Family.ENTRIES)) {
                pacing(() -> merger.applyDeletions(family, gap.from(), gap.to()));
            }
        }
        moveBlobs();
        left = excess(look());
    }

    /** How many bytes are held in vain. */
    private long excess(LiveEntries live) {
        long used = database.property(Family.ENTRIES, "rocksdb.live-sst-files-size")
                + blobs()
                + database.property(Family.ENTRIES, "rocksdb.cur-size-all-mem-tables");
        return Math.max(0, used - live.bytes());
    }

    private long blobs() {
        return database.property(Family.ENTRIES, "rocksdb.live-blob-file-size");
    }

    /** Moves what is needed out of the oldest files, which are deleted then, until little is held in vain or all have been looked at. */
    private void moveBlobs() {
        double moved = 0;
        LiveEntries live = look();
        unexplained = Math.min(unexplained, excess(live));
        while (moved < 1 && blobs() > 0 && excess(live) - unexplained > LITTLE + live.bytes() / 4) {
            double part = part(live.bytes());
            moveOldest(part);
            moved += part;
            live = look();
        }
        if (moved >= 1) {
            unexplained = excess(live);
        }
    }

    /** Which part of the files to take at a time, one of them at least: so that there is room for what is needed of them. */
    private double part(long needed) {
        double room = Math.min(database.freeBytes() / 4, Math.max(MOVED, needed / 8));
        double oneFile = 1.01 / database.property(Family.ENTRIES, "rocksdb.num-blob-files");
        double part = needed <= room ? 1 : Math.clamp(room / blobs(), Math.min(1, oneFile), 1);
        checkRoom(Math.min(needed, (long) (part * blobs())));
        return part;
    }

    private void checkRoom(long needed) {
        long free = database.freeBytes();
        if (free < needed) {
            throw new StorageException("that takes " + needed + " bytes first, and the disk has " + free);
        }
    }

    private void moveOldest(double part) {
        merger.moveBlobs(Family.ENTRIES, part);
        try {
            byte @Nullable [] from = null;
            for (byte[] end : merger.tableEnds(Family.ENTRIES)) {
                byte @Nullable [] begin = from;
                pacing(() -> merger.writeAgain(Family.ENTRIES, begin, end));
                from = end;
            }
            byte @Nullable [] begin = from;
            pacing(() -> merger.writeAgain(Family.ENTRIES, begin, null));
        } finally {
            if (!isClosingWithin(0)) {
                merger.moveBlobs(Family.ENTRIES, 0);
            }
        }
    }

    /** Does something, and then nothing for as long. */
    private void pacing(Runnable work) {
        long begin = System.nanoTime();
        work.run();
        if (isClosingWithin(pauseAfter.applyAsLong(System.nanoTime() - begin))) {
            throw new StorageException("the storage is closed");
        }
    }

    private boolean isClosingWithin(long nanos) {
        try {
            return closing.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            return true; // nobody does
        }
    }

    /** Ends soon, whatever is going on. Further calls do nothing. For one thread at a time. */
    @Override
    public void close() {
        if (isClosingWithin(0)) {
            return;
        }
        closing.countDown();
        merger.stop();
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        merger.close();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
