package io.gokafka.cli.command.storage;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.LogId;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.LogInspection;
import io.gokafka.api.storage.LogSegment;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.storage.StoredSegment;
import io.gokafka.broker.offline.LogName;
import io.gokafka.broker.offline.StoppedBroker;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.RecordTemplate;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "DIR",
        summary = "dump the batches in one of a stopped broker's logs",
        examples = "gokafka storage dump ./data/node1 --log orders-0 --from-offset 1000 --max 10 --records",
        details = """
                DIR is the broker's `data-dir`, which is not modified. `--log` is required. Prints the log's range, vote
                and snapshot, then one line per batch: index, offsets, term, kind (`data` or the control batch's name),
                records, size, time, producer, compression and checksum. By default, it starts at the beginning of the
                log.

                JSON output has one object per line: the log as in `inspect`, then each batch followed by its records as
                in `consume`.

                For a [damaged log](docs/incidents/disks.md#corruption), it prints every readable batch and a line for each
                gap (`problem` in JSON), and exits with 1. The range may be missing, and indexes after a damaged header
                may be unknown (`?`, or -1 in JSON).
                """)
public final class StorageDumpCommand implements Command {
    private static final int READ_BYTES = 1 << 20;

    @Parameter(
            names = "--log",
            order = 1,
            placeholder = "NAME",
            description = "Log to dump: TOPIC-PARTITION or a log ID")
    private @Nullable String log;

    @Parameter(
            names = "--from-offset",
            order = 2,
            placeholder = "OFFSET",
            description = "Start at the batch that contains this offset")
    private @Nullable Long fromOffset;

    @Parameter(
            names = "--from-index",
            order = 3,
            placeholder = "INDEX",
            description = "Start at the batch with this index")
    private @Nullable Long fromIndex;

    @Parameter(names = "--max", order = 4, placeholder = "N", description = "Stop after N batches")
    private @Nullable Long max;

    @Parameter(names = "--records", order = 5, description = "Also print the records in each batch")
    private boolean records;

    @Parameter(
            names = "--format",
            order = 6,
            placeholder = "FORMAT",
            description = "Record fields to print, as in 'gokafka consume' (default offset,time,key,value)")
    private @Nullable String format;

    @Parameter(
            names = "--set-aside",
            order = 7,
            description = "Read the damaged log that was quarantined under this name")
    private boolean setAside;

    @ParametersDelegate
    private final StorageOptions storage = new StorageOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        checkTogether();
        RecordTemplate template = template();
        try (StoppedBroker broker = StoppedBroker.toRead(StorageOptions.directory(invocation));
                StorageInspection inspection = storage.inspect(invocation, broker, StorageProvider::inspectToSalvage)) {
            if (log == null) {
                throw CliException.usage("--log is required; run 'gokafka storage inspect' to list the logs");
            }
            LogId id = StorageOptions.log(log, setAside ? inspection.keptAside().keySet() : inspection.list());
            BatchSink sink = new BatchSink(invocation.out(), LogName.of(id), output.isJson(), records, template);
            DumpedBatches batches = new DumpedBatches(
                    sink,
                    fromIndex == null ? 0 : fromIndex,
                    fromOffset == null ? -1 : fromOffset,
                    max == null ? Long.MAX_VALUE : max);
            if (setAside) {
                inspection.salvageAside(id, batches);
            } else {
                dumpOrSalvage(inspection, id, sink, batches);
            }
            if (batches.hasGap()) {
                throw CliException.failed("log " + log + " is damaged; only the readable batches were dumped");
            }
        }
        return ExitCode.OK;
    }

    private void dumpOrSalvage(StorageInspection inspection, LogId id, BatchSink sink, DumpedBatches batches) {
        try (LogInspection opened = inspection.open(id)) {
            long first = first(opened);
            sink.log(LogReport.content(opened));
            dump(opened, first, batches);
        } catch (StorageException | InvalidBatchException e) {
            batches.gap(String.valueOf(e.getMessage()));
            inspection.salvage(id, batches);
        }
    }

    private void checkTogether() {
        if (fromOffset != null && fromIndex != null) {
            throw CliException.usage("--from-offset and --from-index are mutually exclusive");
        }
        if (max != null && max < 1) {
            throw CliException.usage("--max must be at least 1, not " + max);
        }
        if (format != null && (output.isJson() || !records)) {
            throw CliException.usage(
                    "--format requires --records and cannot be used with --output json, which includes all fields");
        }
    }

    private RecordTemplate template() {
        try {
            return RecordTemplate.parse(format == null ? "offset,time,key,value" : format);
        } catch (IllegalArgumentException e) {
            throw CliException.usage("--format: " + e.getMessage());
        }
    }

    /** The index at which the dump starts. */
    private long first(LogInspection opened) {
        LogBounds bounds = opened.bounds();
        if (fromIndex != null) {
            check("--from-index", fromIndex, bounds.firstIndex(), bounds.lastIndex() + 1, "indexes");
            return firstEndingAfter(opened, -1, fromIndex);
        }
        if (fromOffset != null) {
            check("--from-offset", fromOffset, bounds.startOffset(), bounds.endOffset(), "offsets");
            return firstEndingAfter(opened, fromOffset, 0);
        }
        return bounds.firstIndex();
    }

    private static void check(String flag, long value, long first, long end, String what) {
        if (value < first || value > end) {
            throw CliException.usage(flag + ": " + value + " is not in the log; its " + what + " range from " + first
                    + " to " + end + " (exclusive)");
        }
    }

    /** The index of the first batch that ends after both an offset and an index. For a hole, that is the first index it covers. */
    private static long firstEndingAfter(LogInspection opened, long offset, long byIndex) {
        long index = opened.bounds().firstIndex();
        for (StoredSegment stored : opened.segments()) {
            LogSegment segment = stored.segment();
            boolean before = segment.baseOffset() <= offset && segment.firstIndex() <= byIndex;
            index = before ? segment.firstIndex() : index;
        }
        while (index <= opened.bounds().lastIndex()) {
            for (RecordBatch batch : read(opened, index)) {
                if (batch.nextOffset() > offset && index + batch.entries() > byIndex) {
                    return index;
                }
                index += batch.entries();
            }
        }
        return index;
    }

    /**
     * Also prints a batch with a wrong checksum, and then throws so that a salvage takes over, because the batch's header cannot be
     * trusted.
     */
    private static void dump(LogInspection opened, long first, DumpedBatches batches) {
        for (long index = first; index <= opened.bounds().lastIndex(); ) {
            for (RecordBatch batch : read(opened, index)) {
                if (!batches.entry(OptionalLong.of(index), batch)) {
                    return;
                }
                if (!batch.crcMatches()) {
                    throw new InvalidBatchException("entry " + index + " has an invalid checksum");
                }
                index += batch.entries();
            }
        }
    }

    private static RecordBatches read(LogInspection opened, long index) {
        try (LogSlice slice = opened.readEntries(index, READ_BYTES)) {
            return RecordBatches.in(slice.toBuffer());
        }
    }
}
