package io.gokafka.cli.command.storage;

import io.gokafka.api.BrokerId;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.LogSegment;
import io.gokafka.api.storage.StoredSegment;
import io.gokafka.api.storage.Vote;
import io.gokafka.broker.offline.LogName;
import io.gokafka.cli.text.Table;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** The text output for a stopped broker's logs. */
final class LogViews {
    private LogViews() {}

    static Table table(List<LogReport> logs) {
        Table table = Table.of("LOG", "INDEXES", "OFFSETS", "TERM", "SEGMENTS", "BYTES", "VOTE", "SNAPSHOT", "PROBLEM");
        for (LogReport log : logs) {
            String name = log.name().shortName();
            log.content()
                    .ifPresentOrElse(
                            c -> table.row(
                                    name,
                                    indexes(c.bounds()),
                                    offsets(c.bounds().startOffset(), c.bounds().endOffset()),
                                    c.bounds().lastTerm(),
                                    c.segments().size(),
                                    c.bytes(),
                                    vote(c.vote()),
                                    c.snapshot().map(s -> "index " + s.index()).orElse(""),
                                    ""),
                            () -> table.row(
                                    name,
                                    "",
                                    "",
                                    "",
                                    "",
                                    "",
                                    "",
                                    "",
                                    log.problem().orElse("")));
        }
        return table;
    }

    /** For an empty log, shows the index of the next entry. */
    private static String indexes(LogBounds bounds) {
        return bounds.isEmpty() ? "none before " + bounds.firstIndex() : bounds.firstIndex() + "-" + bounds.lastIndex();
    }

    static String offsets(long base, long next) {
        return base == next ? "none before " + base : base + "-" + (next - 1);
    }

    private static String vote(Vote vote) {
        if (vote.isInDoubt()) {
            return "term " + vote.term() + ", in doubt";
        }
        return vote.equals(Vote.NONE)
                ? ""
                : "term " + vote.term()
                        + vote.votedFor().map(id -> " for " + id).orElse("");
    }

    static Table segments(List<LogReport> logs) {
        Table table = Table.of("LOG", "FIRST INDEX", "OFFSETS", "BYTES", "NEWEST", "STATE", "FILES");
        for (LogReport log : logs) {
            log.content()
                    .ifPresentOrElse(
                            c -> c.segments().forEach(s -> row(table, log.name().shortName(), s)),
                            () -> table.row(
                                    log.name().shortName(),
                                    "",
                                    "",
                                    "",
                                    "",
                                    log.problem().orElse(""),
                                    ""));
        }
        return table;
    }

    private static void row(Table table, String log, StoredSegment stored) {
        LogSegment segment = stored.segment();
        table.row(
                log,
                segment.firstIndex(),
                offsets(segment.baseOffset(), segment.nextOffset()),
                segment.sizeInBytes(),
                segment.maxTimestamp() < 0
                        ? ""
                        : Instant.ofEpochMilli(segment.maxTimestamp()).toString(),
                segment.active() ? "active" : "sealed",
                stored.files().stream()
                        .map(Path::getFileName)
                        .map(Path::toString)
                        .collect(Collectors.joining(" ")));
    }

    /** The lines with a log's vote and snapshot, which precede its batches. */
    static String summary(LogName name, LogReport.Content content) {
        LogBounds bounds = content.bounds();
        String snapshot = content.snapshot()
                .map(s -> "index " + s.index() + ", term " + s.term() + ", offset " + s.offset() + ", voters "
                        + s.voters().stream().map(BrokerId::value).collect(Collectors.joining(" ")) + ", "
                        + content.snapshotBytes() + " bytes of state")
                .orElse("none");
        return "log " + name.shortName() + ": indexes " + indexes(bounds) + ", offsets "
                + offsets(bounds.startOffset(), bounds.endOffset()) + ", last term " + bounds.lastTerm() + ", "
                + content.bytes() + " bytes\nvote: "
                + (content.vote().equals(Vote.NONE) ? "none" : vote(content.vote())) + "\nsnapshot: " + snapshot + "\n";
    }
}
