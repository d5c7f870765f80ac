package io.gokafka.cli.command.records;

import io.gokafka.cli.error.CliException;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One partition's range in {@code consume --offsets}.
 *
 * @param last empty for all records from {@code first} on
 */
record OffsetRange(int partition, long first, OptionalLong last) {
    private static final Pattern FORM = Pattern.compile("(\\d{1,9}):(\\d{1,18})(-(\\d{1,18})?)?");

    /** Parses a list such as {@code 0:10-19,1:5-,2:7}. */
    static List<OffsetRange> parse(String text) {
        List<OffsetRange> ranges =
                Stream.of(text.split(",", -1)).map(OffsetRange::parseOne).toList();
        if (ranges.stream().map(OffsetRange::partition).distinct().count() < ranges.size()) {
            throw CliException.usage("--offsets lists a partition twice; specify one range per partition");
        }
        return ranges;
    }

    private static OffsetRange parseOne(String text) {
        Matcher form = FORM.matcher(text.strip());
        if (form.matches()) {
            long first = Long.parseLong(form.group(2));
            String last = form.group(3) == null ? form.group(2) : form.group(4);
            if (last == null || Long.parseLong(last) >= first) {
                return new OffsetRange(
                        Integer.parseInt(form.group(1)),
                        first,
                        last == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(last)));
            }
        }
        throw CliException.usage(
                "--offsets: '" + text
                        + "' is not a valid range; use PARTITION:FIRST-LAST, such as 0:10-19, or 0:10- to read from offset 10 to the end");
    }
}
