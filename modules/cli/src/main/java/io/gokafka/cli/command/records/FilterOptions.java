package io.gokafka.cli.command.records;

import com.beust.jcommander.Parameter;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.search.RecordSearch;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.schema.RecordDecoder;
import io.gokafka.cli.text.Decoding;
import io.gokafka.common.text.TerminalText;
import java.io.PrintStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Selects the records that {@code consume} prints. The console's "Copy as command" generates these flags, and both use the same search. */
final class FilterOptions {
    @Parameter(
            names = "--offsets",
            order = 9,
            placeholder = "RANGES",
            description =
                    "Read only these offsets, such as 0:10-19,1:5- (PARTITION:FIRST-LAST; omit LAST to read to the end)")
    private @Nullable String offsets;

    @Parameter(
            names = "--search",
            order = 10,
            placeholder = "TEXT",
            description = "Print only records that contain this text (case-insensitive)")
    private @Nullable String search;

    @Parameter(names = "--regex", order = 11, description = "Treat --search as an RE2 regular expression")
    private boolean isRegex;

    @Parameter(
            names = "--in",
            order = 12,
            placeholder = "all|key|value|headers",
            description = "Part of the record to search (default all)")
    private RecordSearch.Part in = RecordSearch.Part.ALL;

    @Parameter(
            names = "--filter",
            order = 13,
            placeholder = "CONDITIONS",
            description = "Print only records whose JSON fields match, such as 'customer.country = DE and total > 100'")
    private @Nullable String filter;

    private boolean hasReported;

    /** Whether any filter is set. */
    boolean isSet() {
        return offsets != null || search != null || filter != null;
    }

    /** Empty without {@code --offsets}. {@code hasPosition} is whether other flags specify a partition or a start. */
    List<OffsetRange> ranges(boolean hasPosition, boolean inGroup, boolean follows) {
        if (offsets == null) {
            return List.of();
        }
        if (hasPosition || inGroup) {
            throw CliException.usage(
                    "--offsets already specifies the partitions and start offsets; omit the partition, --from and --group");
        }
        List<OffsetRange> ranges = OffsetRange.parse(offsets);
        if (follows && ranges.stream().anyMatch(range -> range.last().isPresent())) {
            throw CliException.usage("with --follow, each range in --offsets must be open-ended, such as 0:10-");
        }
        return ranges;
    }

    /** Matches the records to print. The search uses the decoded text if there is any, and otherwise the bytes. */
    Predicate<Record> wanted(boolean inGroup, Optional<RecordDecoder> decoder, PrintStream err) {
        if (search == null && (isRegex || in != RecordSearch.Part.ALL)) {
            throw CliException.usage("--regex and --in require --search TEXT");
        }
        RecordSearch wanted = compile();
        if (wanted.findsAll()) {
            return _ -> true;
        }
        if (inGroup) {
            throw CliException.usage(
                    "--search and --filter cannot be used with --group, because the group would skip records that were not printed");
        }
        return record -> wanted.test(
                () -> text(record.key(), decoder.map(each -> each.key(record)).orElse(new Decoding.Plain()), err),
                () -> text(
                        record.value(), decoder.map(each -> each.value(record)).orElse(new Decoding.Plain()), err),
                record.headers());
    }

    private RecordSearch compile() {
        try {
            return new RecordSearch(
                    Objects.requireNonNullElse(search, ""), isRegex, in, Objects.requireNonNullElse(filter, ""));
        } catch (RequestException e) {
            throw CliException.usage(e.failure().message());
        }
    }

    /** Reports the first decoding failure, which would go unnoticed if its record were filtered out. */
    private @Nullable String text(byte @Nullable [] bytes, Decoding decoding, PrintStream err) {
        if (decoding.problem().isPresent() && !hasReported) {
            hasReported = true;
            err.println("gokafka: records that cannot be decoded are searched as raw bytes; first error: "
                    + TerminalText.printable(decoding.problem().orElseThrow()));
        }
        Optional<String> decoded = decoding.text();
        return decoded.isPresent() ? decoded.get() : RecordSearch.text(bytes);
    }
}
