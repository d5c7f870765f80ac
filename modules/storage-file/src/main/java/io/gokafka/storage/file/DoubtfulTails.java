package io.gokafka.storage.file;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.Vote;
import io.gokafka.common.storage.DiscardedBytes;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Handles invalid bytes at the end of a segment or of the journal, which may be a torn write or corrupted acknowledged data. Before they
 * are discarded, the logs that may have written them are durably {@linkplain Vote#inDoubt put in doubt}.
 *
 * <p>The affected logs must be closed.
 */
final class DoubtfulTails {
    private static final System.Logger LOG = System.getLogger(DoubtfulTails.class.getName());

    private DoubtfulTails() {}

    /** A segment's tail affects only its own log. */
    static void ofSegment(LogContext context, Path segment, long from) throws IOException {
        mark(context.directory());
        keep(
                Objects.requireNonNull(context.directory().getParent()),
                segment,
                from,
                context.id().value());
    }

    /** An invalid frame does not reveal whose pieces it held, so all logs are affected. */
    static void ofJournal(LogDirectories directories, List<JournalReader.Damage> tails) throws IOException {
        if (!tails.isEmpty()) {
            ParallelSyncs.forEach(directories.list(), log -> mark(directories.of(log)));
        }
        for (JournalReader.Damage tail : tails) {
            keep(
                    directories.root(),
                    tail.file(),
                    tail.position(),
                    tail.file().getFileName().toString());
        }
    }

    /** Stores the vote even if it is already marked, because an earlier startup may have been killed before its fsync. */
    private static void mark(Path log) {
        FileVoteStore votes = new FileVoteStore(log);
        Vote vote;
        try {
            vote = votes.load();
        } catch (CorruptLogException reportedWhenLoaded) {
            return;
        }
        if (!vote.equals(Vote.NONE)) {
            votes.store(vote.inDoubt());
        }
    }

    private static void keep(Path root, Path file, long from, String name) throws IOException {
        new DiscardedBytes(root).keep(file, from, name, copy -> {
            DiskFiles.create(copy, new byte[0]);
            return FileChannel.open(copy, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
        });
    }

    /** Deletes the copies of discarded bytes that have expired, and later those that this startup leaves or makes. */
    static void expireCopies(Path root) {
        deleteCopies(root, Instant.now().minus(DiscardedBytes.RETENTION));
        CompletableFuture.delayedExecutor(DiscardedBytes.RETENTION.toSeconds(), TimeUnit.SECONDS)
                .execute(() -> deleteCopies(root, Instant.now()));
    }

    private static void deleteCopies(Path root, Instant before) {
        try {
            new DiscardedBytes(root).deleteBefore(before);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "Failed to delete old discarded data in {0}: {1}", root, e.toString());
        }
    }
}
