package io.gokafka.broker.identity;

import io.gokafka.api.request.BrokerReport.DiskMark;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Where the latest starts on a data directory have ended, oldest first. Pure.
 *
 * <p>A count alone would not do: a restored disk that runs for a while passes the count that another broker remembers.
 */
public record DiskHistory(UUID directory, List<DiskMark> marks) {
    private static final int MAX_MARKS = 16;

    /** More starts than a lost part of the history can have had. */
    private static final long UNKNOWN_STARTS = 1_000_000;

    public DiskHistory {
        marks = List.copyOf(marks);
    }

    /** Whether the directory went back behind a mark that another broker has seen. A mark from before the history proves nothing. */
    public boolean lacks(DiskMark seen) {
        if (!seen.directory().equals(directory)
                || (!marks.isEmpty() && seen.start() < marks.getFirst().start())) {
            return false;
        }
        return marks.stream().noneMatch(mark -> mark.process().equals(seen.process()) && mark.step() >= seen.step());
    }

    /** The history after one more step of a process. */
    DiskHistory advance(UUID process) {
        List<DiskMark> next = new ArrayList<>(marks);
        if (!next.isEmpty() && next.getLast().process().equals(process)) {
            DiskMark last = next.removeLast();
            next.add(new DiskMark(directory, last.start(), process, last.step() + 1));
        } else {
            next.add(new DiskMark(directory, lastStart() + 1, process, 0));
        }
        return new DiskHistory(directory, next.subList(Math.max(0, next.size() - MAX_MARKS), next.size()));
    }

    /**
     * A history that lacks no mark of earlier processes.
     *
     * @param nowMillis keeps the count growing when the same backup is accepted twice
     */
    DiskHistory beginAnew(UUID process, long nowMillis) {
        return new DiskHistory(
                directory,
                List.of(new DiskMark(directory, Math.max(nowMillis, lastStart() + UNKNOWN_STARTS), process, 0)));
    }

    private long lastStart() {
        return marks.isEmpty() ? 0 : marks.getLast().start();
    }

    /** The value of {@code admit-disk} for this state of the directory. The value is void once a broker has run there. */
    public String token() {
        return directory.toString().substring(0, 8) + "-" + lastStart() + "-"
                + (marks.isEmpty() ? 0 : marks.getLast().step());
    }

    /**
     * The value of {@code admit-disk} that a refused process names. A process that has run on the directory stores further steps while it
     * stops, so its value names the process instead of a step. No other copy of the directory knows that process.
     */
    String tokenFor(UUID process) {
        return marks.stream()
                .filter(mark -> mark.process().equals(process))
                .map(DiskHistory::tokenOfProcess)
                .findFirst()
                .orElseGet(this::token);
    }

    /** Whether a value of {@code admit-disk} is meant for this directory. The admission makes all earlier values void. */
    public boolean isAdmittedBy(String value) {
        return value.equals(token())
                || marks.stream().map(DiskHistory::tokenOfProcess).anyMatch(value::equals);
    }

    private static String tokenOfProcess(DiskMark mark) {
        return mark.directory().toString().substring(0, 8) + "-" + mark.start() + "-p"
                + mark.process().toString().substring(0, 8);
    }
}
