package io.gokafka.harness.power;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.harness.cluster.BrokerLogs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Follows a broker's log and files, to see compaction, rewrites and reports of damage. Also matches the wording of earlier releases, which
 * {@code --image} can select. For one thread.
 */
final class BrokerWatch {
    /** A follower also quarantines an unacknowledged end of its log. That line is no warning, and reports no damage. */
    private static final Pattern DAMAGE = Pattern.compile("(?i) (WARN|ERROR) .*(damage|corrupt|quarantin|set aside)"
            + "|\\b[1-9]\\d* (corrupt|unreadable|were damaged|could not be read)");

    private static final Pattern FAILED_WORK =
            Pattern.compile("[Cc]ompaction of .* failed|Failed to reclaim space|cannot free space");

    private static final Pattern SUMMARY = Pattern.compile(" similar lines? suppressed in | of this kind in ");

    private final Path log;
    private final Path sharedLog;
    private final Findings findings;
    private final Set<Path> rewrittenFiles = new HashSet<>();
    private long position;
    private int compactions;
    private boolean isCompacting;
    private boolean isRewriting;
    private boolean hasJustRewritten;
    private boolean isDirect;

    BrokerWatch(Path log, Path data, Findings findings) {
        this.log = log;
        this.sharedLog = data.resolve("storage/log");
        this.findings = findings;
    }

    void update() throws IOException {
        readLog();
        if (Files.isDirectory(sharedLog)) {
            listFiles();
        }
    }

    void readLog() throws IOException {
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(position);
            byte[] bytes = in.readAllBytes();
            int wholeLines = bytes.length;
            while (wholeLines > 0 && bytes[wholeLines - 1] != '\n') {
                wholeLines--;
            }
            position += wholeLines;
            new String(bytes, 0, wholeLines, UTF_8).lines().forEach(this::read);
        }
    }

    /** A broker compacts one partition at a time. */
    private void read(String line) {
        if (SUMMARY.matcher(line).find()) {
            return; // a late summary of repeated lines, which quotes the last line
        }
        if (line.contains(": compacting to index ")) {
            isCompacting = true;
        } else if (line.contains(": compacted to index ")) {
            isCompacting = false;
            compactions++;
        } else if (line.contains("Using direct I/O") || line.contains("direct I/O failed")) {
            isDirect = line.contains("Using");
        } else if (DAMAGE.matcher(line).find()) {
            findings.add(Findings.Kind.REPORTED_DAMAGE, log.getFileName() + ": " + line);
        } else if (BrokerLogs.isErrorOrDefect(line) || FAILED_WORK.matcher(line).find()) {
            findings.add(Findings.Kind.LOGGED_ERROR, log.getFileName() + ": " + line);
        }
    }

    private void listFiles() throws IOException {
        isRewriting = false;
        hasJustRewritten = false;
        try (var files = Files.newDirectoryStream(sharedLog)) {
            for (Path file : files) {
                isRewriting |= file.toString().endsWith(".moved.tmp");
                hasJustRewritten |= file.toString().endsWith(".moved") && rewrittenFiles.add(file);
            }
        }
    }

    /** Whether the last {@link #update} found the broker at that moment. */
    boolean isAt(Moment moment) {
        return switch (moment) {
            case COMPACTION -> isCompacting;
            case REWRITE -> isRewriting;
            case END_OF_REWRITE -> hasJustRewritten;
            case START, LOAD -> true;
        };
    }

    /** An interrupted round of compaction never logs its end. */
    void brokerDied() {
        isCompacting = false;
        isDirect = false;
    }

    boolean usesDirectWrites() {
        return isDirect;
    }

    int finishedCompactions() {
        return compactions;
    }

    int finishedRewrites() {
        return rewrittenFiles.size();
    }
}
