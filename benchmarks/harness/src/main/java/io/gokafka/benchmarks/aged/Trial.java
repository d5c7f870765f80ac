package io.gokafka.benchmarks.aged;

import io.gokafka.benchmarks.compare.Led;
import io.gokafka.benchmarks.compare.RawConsumer;
import io.gokafka.benchmarks.compare.Rewrites;
import io.gokafka.benchmarks.peer.Directories;
import io.gokafka.benchmarks.peer.IoCounters;
import io.gokafka.benchmarks.peer.Node;
import io.gokafka.benchmarks.peer.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Ages one broker, and counts what its process reads and writes. Counts carry over to other disks, and times do not. For one thread.
 *
 * @param table is given each row of a table in Markdown
 */
record Trial(Peer peer, Topics topics, Consumer<String> table) {
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    /** Each try costs the broker some reads of a socket. */
    private static final Duration RETRY = Duration.ofMillis(250);

    /** No metric tells that a compaction is over. */
    private static final Pattern COMPACTED = Pattern.compile("compacted to index (\\S+) of \\1:");

    private interface Condition {
        boolean holds() throws IOException;
    }

    void run(Duration settleTime) throws IOException, InterruptedException, ExecutionException {
        topics.create();
        awaitAll();
        long written = topics.fill();
        long rewritten = Rewrites.bytes(peer).orElseThrow();
        node().kill();
        start("a start after SIGKILL");

        Thread.sleep(settleTime);
        rewritten += Rewrites.bytes(peer).orElseThrow();
        long expired = written - topics.keptBytes();
        row("written, expired", megabytes(written) + ", " + megabytes(expired));
        row("bytes rewritten for an expired byte", ratio(rewritten, expired));
        replay();
        compact();

        node().kill();
        Directories.delete(index());
        start("a start without the index");
        node().kill();
    }

    private void start(String what) throws IOException, InterruptedException {
        Directories.dropCache(node().directory());
        peer.startAgain();
        Led first = topics.bulk().getFirst();
        await("a first record", () -> Topics.accepts(new Led(first.broker(), first.topic(), List.of(0))));
        row(what + ", until the first record is accepted", reads(node().io()));
        awaitAll();
        row(what + ", until all partitions accept records", reads(node().io()));
    }

    private void awaitAll() throws IOException, InterruptedException {
        for (Led topic :
                Stream.concat(topics.bulk().stream(), topics.quiet().stream()).toList()) {
            await("the partitions of " + topic.topic(), () -> Topics.accepts(topic));
        }
    }

    private void replay() throws IOException, InterruptedException, ExecutionException {
        List<Led> quiet = topics.quiet();
        var _ = RawConsumer.start(List.of(quiet.getFirst()), () -> true).get(); // loads the classes of a fetch
        Directories.dropCache(node().directory());
        IoCounters before = node().io();
        long bytes = RawConsumer.start(List.of(quiet.get(quiet.size() / 2)), () -> true)
                .get();
        IoCounters cost = node().io().minus(before);
        row("a cold replay of a quiet topic", reads(cost) + " for " + megabytes(bytes));
        row("bytes read for a byte of that topic", ratio(cost.readBytes(), bytes));
    }

    private void compact() throws IOException, InterruptedException, ExecutionException {
        IoCounters before = node().io();
        topics.compactTable();
        await(
                "the compaction",
                () -> COMPACTED.matcher(Files.readString(node().log())).find());
        row(
                "written by a compaction that removes nothing",
                megabytes(node().io().minus(before).writtenBytes()) + " for " + megabytes(topics.tableBytes()));
    }

    private Path index() throws IOException {
        try (Stream<Path> all = Files.walk(node().directory())) {
            return all.filter(path -> path.endsWith("index"))
                    .findAny()
                    .orElseThrow(() -> new IOException("the broker has no folder 'index'"));
        }
    }

    private void await(String what, Condition condition) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.holds()) {
            if (!node().isRunning() || System.nanoTime() - deadline > 0) {
                throw new IOException(
                        "the wait for " + what + " has failed. The broker's last output:\n" + node().lastOutput());
            }
            Thread.sleep(RETRY);
        }
    }

    private Node node() {
        return peer.nodes().getFirst();
    }

    private void row(String what, String value) {
        table.accept("| " + what + " | " + value + " |");
    }

    private static String reads(IoCounters cost) {
        return String.format(Locale.ROOT, "%s in %,d reads", megabytes(cost.readBytes()), cost.reads());
    }

    private static String megabytes(long bytes) {
        return String.format(Locale.ROOT, "%,.1f MB", bytes / 1e6);
    }

    private static String ratio(long bytes, long of) {
        return String.format(Locale.ROOT, "%.2f", (double) bytes / of);
    }
}
