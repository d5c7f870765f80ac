package io.gokafka.broker.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.record.Header;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Matches records that contain a text and whose JSON fields pass a filter, in time linear in the record size.
 *
 * <p>Threading: immutable. The methods are CPU-bound, so a broker keeps them off its virtual threads.
 */
public final class RecordSearch {
    private static final int MAX_LENGTH = 256;
    private static final int MAX_HITS = 50;

    /** The part of a record to search. */
    public enum Part {
        ALL,
        KEY,
        VALUE,
        HEADERS
    }

    private final @Nullable TextSearch search;
    private final Part in;
    private final List<List<FieldCondition>> filter;

    /**
     * Creates a search.
     *
     * @param search case-insensitive text or an RE2 regular expression; empty matches all records
     * @param filter conditions on JSON fields, as described in {@code docs/guides/console.md}; empty passes all records
     * @throws RequestException if the search or filter is invalid or too long, with a message that says what to do
     */
    public RecordSearch(String search, boolean isRegex, Part in, String filter) {
        if (search.length() > MAX_LENGTH || filter.length() > MAX_LENGTH) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "the search and the filter are limited to " + MAX_LENGTH
                            + " characters each; shorten the longer one");
        }
        this.search = search.isEmpty() ? null : isRegex ? new RegexSearch(search) : new AnyCase(search);
        this.in = in;
        this.filter = FilterParser.parse(filter);
    }

    /** Whether every record matches. */
    public boolean findsAll() {
        return search == null && filter.isEmpty();
    }

    /**
     * Whether a record matches. The key and value are requested only when needed, and possibly more than once.
     *
     * @param key supplies the decoded key, or else its bytes as UTF-8, or null if there is no key
     * @param value the same for the value
     * @throws RequestException if a regular expression would run too long on this record
     */
    public boolean test(Supplier<@Nullable String> key, Supplier<@Nullable String> value, List<Header> headers) {
        return contains(key, value, headers)
                && (filter.isEmpty()
                        || filter.stream()
                                .anyMatch(all ->
                                        all.stream().allMatch(each -> holds(each, each.isOnKey() ? key : value))));
    }

    /** Where the search matches in the text of a key, value or header. */
    public List<TextSearch.Hit> hits(Part part, String text) {
        TextSearch wanted = search;
        if (wanted == null || !looksAt(part)) {
            return List.of();
        }
        return UnescapedJson.of(text)
                .map(json -> json.inSource(wanted.hits(json.text(), MAX_HITS)))
                .filter(hits -> !hits.isEmpty())
                .orElseGet(() -> wanted.hits(text, MAX_HITS));
    }

    /** The paths of the JSON values in a key or value that match a filter condition, such as {@code $.items[1].sku}. */
    public List<String> fields(Part part, String text) {
        return filter.stream()
                .flatMap(List::stream)
                .filter(each -> part == (each.isOnKey() ? Part.KEY : Part.VALUE))
                .flatMap(each -> each.matches(text, MAX_HITS).stream())
                .distinct()
                .toList();
    }

    /** The text of bytes that have no decoded form. */
    public static @Nullable String text(byte @Nullable [] bytes) {
        return bytes == null ? null : new String(bytes, UTF_8);
    }

    private boolean contains(Supplier<@Nullable String> key, Supplier<@Nullable String> value, List<Header> headers) {
        return search == null
                || (looksAt(Part.VALUE) && isIn(value.get()))
                || (looksAt(Part.KEY) && isIn(key.get()))
                || (looksAt(Part.HEADERS)
                        && !headers.isEmpty()
                        && headers.stream().anyMatch(header -> isIn(header.key()) || isIn(text(header.value()))));
    }

    private boolean isIn(@Nullable String text) {
        return search != null
                && text != null
                && (search.test(text)
                        || UnescapedJson.of(text)
                                .map(UnescapedJson::text)
                                .filter(search)
                                .isPresent());
    }

    private boolean looksAt(Part part) {
        return in == Part.ALL || in == part;
    }

    private static boolean holds(FieldCondition condition, Supplier<@Nullable String> part) {
        String text = part.get();
        return text != null && !condition.matches(text, 1).isEmpty();
    }
}
