package io.gokafka.cli.command.storage;

import io.gokafka.api.LogId;
import io.gokafka.broker.offline.ConversionListener;
import io.gokafka.broker.offline.LogName;
import io.gokafka.cli.text.Progress;
import java.util.Locale;

/** Shows a conversion's progress. Copying and comparing each take half of the bar. Not thread-safe. */
final class ConversionProgress implements ConversionListener {
    private final Progress progress;
    private final long total;
    private Phase phase = Phase.COPY;
    private String log = "";
    private long bytes;

    /** @param total the size of the old data in bytes */
    ConversionProgress(Progress progress, long total) {
        this.progress = progress;
        this.total = total;
    }

    @Override
    public void begins(Phase next) {
        phase = next;
        // A resumed conversion skips what it has already copied, so those bytes were never reported.
        bytes = next == Phase.COMPARE ? total : bytes;
    }

    @Override
    public void log(LogId id) {
        log = LogName.of(id).shortName();
        done(0);
    }

    @Override
    public void done(long more) {
        bytes += more;
        progress.update(phase.name().toLowerCase(Locale.ROOT) + " " + log, bytes, 2 * total);
    }
}
