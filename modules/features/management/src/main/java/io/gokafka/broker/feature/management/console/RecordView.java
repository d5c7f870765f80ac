package io.gokafka.broker.feature.management.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.record.Header;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.search.DataFormat;
import io.gokafka.broker.search.RecordSearch;
import io.gokafka.broker.search.RecordSearch.Part;
import io.gokafka.broker.search.TextSearch;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A record in the API. A null key or value stays null. {@code transaction} is absent outside a transaction. */
record RecordView(
        int partition,
        long offset,
        long timestamp,
        Optional<Bytes> key,
        Optional<Bytes> value,
        List<Named> headers,
        int headerCount,
        Optional<TransactionMarks.Mark> transaction) {
    private static final int MAX_HEADERS = 100;

    /**
     * Bytes as text if they are UTF-8, and otherwise as Base64.
     *
     * @param size their full size
     * @param cut whether they are truncated
     * @param problem why they could not be decoded
     * @param hits the search matches, as characters of the decoded or formatted form, or else of the text, or else as bytes
     * @param fields the JSON values that meet a condition of the filter
     */
    record Bytes(
            String text,
            boolean base64,
            int size,
            boolean cut,
            Optional<Decoded> decoded,
            Optional<String> problem,
            List<TextSearch.Hit> hits,
            List<String> fields,
            Optional<Formatted> formatted) {}

    /** The bytes in a schemaless format. A {@code literal} text appears in JSON without quotes. */
    record Formatted(DataFormat format, String text, boolean cut, boolean literal) {
        static Formatted of(DataFormat.Formatted whole, int room) {
            String text = whole.text();
            return new Formatted(
                    whole.format(),
                    text.substring(0, Math.min(room, text.length())),
                    text.length() > room,
                    whole.isLiteral());
        }
    }

    /** The decoded form. The JSON is in a string, so that large numbers stay exact in every client. */
    record Decoded(
            String json,
            boolean cut,
            int schemaId,
            String format,
            Optional<String> subject,
            Optional<Integer> version,
            Optional<String> message) {}

    /** A header. {@code hits} refer to its name, and {@code cut} says whether the name is truncated. */
    record Named(String name, Optional<Bytes> value, List<TextSearch.Hit> hits, boolean cut) {}

    /** A prefix of some bytes. */
    private record Shown(String text, boolean base64, int size, boolean cut, String searched) {
        static Shown of(byte[] all, int room) {
            boolean cut = all.length > room;
            byte[] shown = cut ? Arrays.copyOf(all, room) : all;
            CharBuffer chars = CharBuffer.allocate(shown.length);
            boolean isText = !UTF_8.newDecoder()
                            .decode(ByteBuffer.wrap(shown), chars, !cut) // a cut may split a character
                            .isError()
                    && chars.flip().chars().noneMatch(c -> c < '\t');
            String text = isText ? chars.toString() : Base64.getEncoder().encodeToString(shown);
            return new Shown(text, !isText, all.length, cut, isText ? text : new String(shown, ISO_8859_1));
        }

        Bytes with(
                Optional<Decoded> decoded,
                Optional<Formatted> formatted,
                Optional<String> problem,
                List<TextSearch.Hit> hits,
                List<String> fields) {
            return new Bytes(text, base64, size, cut, decoded, problem, hits, fields, formatted);
        }
    }

    /** The value is limited to {@code room} bytes, as is each decoded form. The key and headers together get about as many. */
    static RecordView of(
            int partition,
            Record record,
            RecordDecoder.Content key,
            RecordDecoder.Content value,
            RecordSearch search,
            int room) {
        List<Header> shown = record.headers().stream().limit(MAX_HEADERS).toList();
        int each = room / 4 / Math.max(1, shown.size());
        return new RecordView(
                partition,
                record.offset(),
                record.timestamp(),
                bytes(key, Part.KEY, search, room / 2),
                bytes(value, Part.VALUE, search, room),
                shown.stream().map(header -> header(header, search, each)).toList(),
                record.headers().size(),
                Optional.empty());
    }

    RecordView marked(TransactionMarks.Mark mark) {
        return new RecordView(partition, offset, timestamp, key, value, headers, headerCount, Optional.of(mark));
    }

    private static Named header(Header header, RecordSearch search, int room) {
        boolean cut = header.key().length() > room;
        String name = cut ? header.key().substring(0, room) + "..." : header.key();
        return new Named(
                name,
                Optional.ofNullable(header.value())
                        .map(all -> Shown.of(all, room))
                        .map(shown -> shown.with(
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                search.hits(Part.HEADERS, shown.searched()),
                                List.of())),
                search.hits(Part.HEADERS, name),
                cut);
    }

    private static Optional<Bytes> bytes(RecordDecoder.Content content, Part part, RecordSearch search, int room) {
        byte[] all = content.bytes();
        if (all == null) {
            return Optional.empty();
        }
        Shown shown = Shown.of(all, room);
        Optional<Decoded> decoded = content.decoded().map(whole -> decoded(whole, room));
        Optional<Formatted> formatted = content.formatted().map(whole -> Formatted.of(whole, room));
        return Optional.of(shown.with(
                decoded,
                formatted,
                content.problem(),
                search.hits(
                        part,
                        decoded.map(Decoded::json)
                                .or(() -> formatted.map(Formatted::text))
                                .orElse(shown.searched())),
                search.findsAll() ? List.of() : search.fields(part, Objects.requireNonNull(content.text()))));
    }

    private static Decoded decoded(RecordDecoder.Decoded whole, int room) {
        String json = whole.content().json();
        return new Decoded(
                json.substring(0, Math.min(room, json.length())),
                json.length() > room,
                whole.schemaId(),
                whole.format(),
                whole.version().map(SchemaVersion::subject),
                whole.version().map(SchemaVersion::version),
                whole.content().message());
    }
}
