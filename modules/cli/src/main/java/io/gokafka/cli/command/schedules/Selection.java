package io.gokafka.cli.command.schedules;

import io.gokafka.api.request.ListSchedules;
import io.gokafka.api.request.SchedulePage;
import io.gokafka.client.Schedules;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The waiting records whose keys have a prefix, and whose due times are in a range.
 *
 * @param from the first due time, in milliseconds since 1970
 * @param until the first due time after the range
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Selection(byte[] prefix, long from, long until) {
    /** Bounds the memory, and the time in which a producer can move a record that is chosen already. */
    private static final int PAGE_SIZE = 1000;

    /** The keys by due time, a list for each page. A page is read only when the stream needs the page. */
    Stream<List<byte[]>> pages(Schedules schedules, String topic) {
        Function<SchedulePage.Position, SchedulePage> read = position -> schedules.list(topic, position, PAGE_SIZE);
        return Stream.iterate(
                        Optional.of(read.apply(new SchedulePage.Position(from, 0, 0))),
                        Optional::isPresent,
                        page -> page.flatMap(SchedulePage::next)
                                .filter(next -> next.time() < until)
                                .map(read))
                .map(page -> page.orElseThrow().schedules().stream()
                        .filter(this::matches)
                        .map(ListSchedules.Schedule::key)
                        .toList());
    }

    private boolean matches(ListSchedules.Schedule record) {
        return record.deliverAt() < until
                && record.key().length >= prefix.length
                && Arrays.equals(record.key(), 0, prefix.length, prefix, 0, prefix.length);
    }
}
