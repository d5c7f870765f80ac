package io.gokafka.cli.command.storage;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.storage.Finding;
import io.gokafka.broker.offline.LogName;
import io.gokafka.broker.offline.StoppedBroker;
import io.gokafka.broker.offline.Verification;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Json;
import io.gokafka.cli.text.Progress;
import io.gokafka.cli.text.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Collects a limited number of findings from a verification, and shows its progress. Not thread-safe. */
final class Findings implements Verification.Listener {
    private static final int MAX_FINDINGS = 1000;

    private record Found(Optional<LogId> log, Finding finding) {
        String logName() {
            return log.map(id -> LogName.of(id).shortName()).orElse("");
        }

        String fileName() {
            return finding.file().map(Object::toString).orElse("");
        }
    }

    private final Progress progress;
    private final long total;
    private final List<Found> listed = new ArrayList<>();
    private String current = "verifying";
    private long logs;
    private long bytes;
    private long damaged;
    private long ofCrashes;

    /** @param total the approximate number of bytes to check */
    Findings(Progress progress, long total) {
        this.progress = progress;
        this.total = total;
    }

    @Override
    public void log(LogId id) {
        current = LogName.of(id).shortName();
        logs++;
    }

    @Override
    public void checked(long more) {
        bytes += more;
        progress.update(current, bytes, total);
    }

    @Override
    public void found(Optional<LogId> log, Finding finding) {
        switch (finding.kind()) {
            case DAMAGED -> damaged++;
            case CRASH -> ofCrashes++;
        }
        if (listed.size() < MAX_FINDINGS) {
            listed.add(new Found(log, finding));
        }
    }

    long damaged() {
        return damaged;
    }

    /** The text output: a table of the findings, if there are any, and a summary line. */
    String text() {
        return (listed.isEmpty() ? "" : table().render()) + summary();
    }

    private Table table() {
        Table table = Table.of("KIND", "LOG", "FILE", "POSITION", "INDEX", "OFFSET", "DETAILS");
        listed.forEach(found -> table.row(
                kind(found.finding()),
                found.logName(),
                found.fileName(),
                text(found.finding().position()),
                text(found.finding().index()),
                text(found.finding().offset()),
                found.finding().what()));
        return table;
    }

    private static String kind(Finding finding) {
        return finding.kind().name().toLowerCase(Locale.ROOT);
    }

    private static String text(OptionalLong number) {
        return number.isPresent() ? Long.toString(number.getAsLong()) : "";
    }

    private String summary() {
        long unlisted = damaged + ofCrashes - listed.size();
        return "checked " + Amounts.plural(logs, "log") + ", " + Amounts.bytes(bytes) + ": "
                + (damaged == 0 ? "no damage found" : Amounts.plural(damaged, "damaged location"))
                + (ofCrashes == 0 ? "" : ", " + Amounts.plural(ofCrashes, "crash remnant"))
                + (unlisted == 0 ? "" : "; " + Amounts.count(unlisted) + " more not listed");
    }

    record ReportJson(
            BrokerId broker,
            String storage,
            long logs,
            long bytes,
            long damaged,
            long ofCrashes,
            List<FindingJson> findings) {}

    record FindingJson(
            String found,
            @Nullable String log,
            @Nullable Path file,
            @Nullable Long position,
            @Nullable Long index,
            @Nullable Long offset,
            String what) {}

    ReportJson json(StoppedBroker broker) {
        return new ReportJson(
                broker.id(),
                broker.storage(),
                logs,
                bytes,
                damaged,
                ofCrashes,
                listed.stream().map(Findings::json).toList());
    }

    private static FindingJson json(Found found) {
        Finding finding = found.finding();
        return new FindingJson(
                kind(finding),
                found.log().map(LogId::value).orElse(null),
                finding.file().orElse(null),
                Json.orNull(finding.position()),
                Json.orNull(finding.index()),
                Json.orNull(finding.offset()),
                finding.what());
    }
}
