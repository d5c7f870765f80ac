package io.gokafka.broker.feature.management.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.record.Header;
import io.gokafka.api.record.Record;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A record in the API. A key or value of null is null there, too. */
record RecordView(
        int partition,
        long offset,
        long timestamp,
        Optional<Bytes> key,
        Optional<Bytes> value,
        List<Named> headers,
        int headerCount) {
    private static final int MOST_HEADERS = 100;

    /**
     * Bytes as text if they are UTF-8, else as Base64.
     *
     * @param size of all of them
     * @param cut whether only their beginning is here
     */
    record Bytes(String text, boolean base64, int size, boolean cut) {}

    /** A header. */
    record Named(String name, Optional<Bytes> value) {}

    /** Its value has at most {@code room} bytes, and its key and its headers about as many together. */
    static RecordView of(int partition, Record record, int room) {
        List<Header> shown = record.headers().stream().limit(MOST_HEADERS).toList();
        int each = room / 4 / Math.max(1, shown.size());
        return new RecordView(
                partition,
                record.offset(),
                record.timestamp(),
                bytes(record.key(), room / 2),
                bytes(record.value(), room),
                shown.stream()
                        .map(header -> new Named(
                                header.key().length() > each ? header.key().substring(0, each) + "..." : header.key(),
                                bytes(header.value(), each)))
                        .toList(),
                record.headers().size());
    }

    private static Optional<Bytes> bytes(byte @Nullable [] all, int room) {
        if (all == null) {
            return Optional.empty();
        }
        boolean cut = all.length > room;
        byte[] shown = cut ? Arrays.copyOf(all, room) : all;
        CharBuffer text = CharBuffer.allocate(shown.length);
        boolean isText =
                !UTF_8.newDecoder().decode(ByteBuffer.wrap(shown), text, !cut).isError() // a cut may split a character
                        && text.flip().chars().noneMatch(c -> c < '\t');
        return Optional.of(new Bytes(
                isText ? text.toString() : Base64.getEncoder().encodeToString(shown), !isText, all.length, cut));
    }
}
