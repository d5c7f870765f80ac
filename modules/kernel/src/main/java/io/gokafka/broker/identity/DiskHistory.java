package io.gokafka.broker.identity;

import io.gokafka.api.request.BrokerReport.DiskMark;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * How far each of the latest runs on a data directory got, oldest first. Pure.
 *
 * <p>A single counter would not be enough, because a restored disk that runs for a while overtakes the value that another broker remembers.
 */
public record DiskHistory(UUID directory, List<DiskMark> marks) {
    private static final int MAX_MARKS = 16;

    /** More startups than any lost part of the history can contain. */
    private static final long UNKNOWN_STARTS = 1_000_000;

    public DiskHistory {
        marks = List.copyOf(marks);
    }

    /**
     * Whether the directory was rolled back to before a mark that another broker has seen. A mark older than this history proves nothing.
     */
    public boolean lacks(DiskMark seen) {
        if (!seen.directory().equals(directory)
                || (!marks.isEmpty() && seen.start() < marks.getFirst().start())) {
            return false;
        }
        return marks.stream().noneMatch(mark -> mark.process().equals(seen.process()) && mark.step() >= seen.step());
    }

    /** Returns the history after a process takes one more step. */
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
     * Returns a fresh history, against which no mark of an earlier process counts as missing.
     *
     * @param nowMillis keeps the count increasing if the same backup is accepted twice
     */
    DiskHistory beginAnew(UUID process, long nowMillis) {
        return new DiskHistory(
                directory,
                List.of(new DiskMark(directory, Math.max(nowMillis, lastStart() + UNKNOWN_STARTS), process, 0)));
    }

    private long lastStart() {
        return marks.isEmpty() ? 0 : marks.getLast().start();
    }

    /** The {@code admit-disk} value for this state of the directory. It becomes invalid once a broker has run there. */
    public String token() {
        return directory.toString().substring(0, 8) + "-" + lastStart() + "-"
                + (marks.isEmpty() ? 0 : marks.getLast().step());
    }

    /**
     * The {@code admit-disk} value that a rejected process reports. A process that has run on the directory stores more steps while it
     * shuts down, so its value identifies the process instead of a step. No other copy of the directory knows that process.
     */
    String tokenFor(UUID process) {
        return marks.stream()
                .filter(mark -> mark.process().equals(process))
                .map(DiskHistory::tokenOfProcess)
                .findFirst()
                .orElseGet(this::token);
    }

    /** Whether an {@code admit-disk} value matches this directory. Admitting it invalidates all earlier values. */
    public boolean isAdmittedBy(String value) {
        return value.equals(token())
                || marks.stream().map(DiskHistory::tokenOfProcess).anyMatch(value::equals);
    }

    private static String tokenOfProcess(DiskMark mark) {
        return mark.directory().toString().substring(0, 8) + "-" + mark.start() + "-p"
                + mark.process().toString().substring(0, 8);
    }
}
