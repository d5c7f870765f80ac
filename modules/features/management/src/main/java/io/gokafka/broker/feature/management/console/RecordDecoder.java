package io.gokafka.broker.feature.management.console;

import io.gokafka.api.record.Record;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.api.schema.FramedBytes;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.SchemaKey;
import io.gokafka.broker.search.RecordSearch;
import io.gokafka.broker.text.Printable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decodes keys and values by their schemas, for one call. Only {@link #load} waits; the other methods are CPU work. For one thread at a
 * time.
 */
final class RecordDecoder {
    private static final int MOST_LOADED = 64;

    /**
     * A key or a value as JSON.
     *
     * @param version a version that has the schema, if the user may read one
     */
    record Decoded(int schemaId, String format, Optional<SchemaVersion> version, ParsedSchema.Decoded content) {}

    /** Runs CPU work off the virtual thread. */
    interface Cpu {
        ParsedSchema compute(Supplier<ParsedSchema> work);
    }

    private sealed interface Lookup {
        record Found(int id, ParsedSchema schema, Optional<SchemaVersion> version) implements Lookup {}

        record Failed(String reason) implements Lookup {}
    }

    private final Call call;
    private final boolean isOn;
    private final Map<SchemaKey, Lookup> loaded = new HashMap<>();
    private long undecoded;

    /** A decoder that is not on leaves all bytes as they are. */
    RecordDecoder(Call call, boolean isOn) {
        this.call = call;
        this.isOn = isOn;
    }

    boolean isLoaded(Record record) {
        return !isOn || (isLoaded(FramedBytes.ofKey(record)) && isLoaded(FramedBytes.ofValue(record)));
    }

    /** Gets the schemas of a record from the registry, with the user's rights. */
    void load(Record record, Cpu cpu) {
        if (loaded.size() >= MOST_LOADED) {
            loaded.clear();
        }
        for (Optional<FramedBytes> part : List.of(FramedBytes.ofKey(record), FramedBytes.ofValue(record))) {
            if (!isLoaded(part)) {
                SchemaKey key = part.orElseThrow().schema();
                loaded.put(key, lookUp(key, cpu));
            }
        }
    }

    /** The key of a record that {@linkplain #isLoaded is loaded}. */
    Content key(Record record) {
        return new Content(record.key(), isOn ? FramedBytes.ofKey(record) : Optional.empty());
    }

    /** The value of a record that {@linkplain #isLoaded is loaded}. */
    Content value(Record record) {
        return new Content(record.value(), isOn ? FramedBytes.ofValue(record) : Optional.empty());
    }

    /** How many keys and values could not be decoded, although they name a schema. */
    long undecoded() {
        return undecoded;
    }

    private boolean isLoaded(Optional<FramedBytes> part) {
        return part.isEmpty() || loaded.containsKey(part.get().schema());
    }

    private Lookup lookUp(SchemaKey key, Cpu cpu) {
        DescribeSchema.Result found;
        try {
            found = call.ask(new DescribeSchema(key, DescribeSchema.Detail.KNOWN_VERSIONS));
        } catch (RequestException e) {
            return new Lookup.Failed(
                    e.code() == ErrorCode.UNKNOWN_SCHEMA
                            ? (key.guid().isPresent() ? "a header names" : "the bytes begin with") + " schema " + key
                                    + ", but the registry has no such schema"
                            : "schema " + key.guid().map(UUID::toString).orElse(Integer.toString(key.id()))
                                    + " cannot be read: " + e.failure().message());
        }
        int id = found.id();
        try {
            return new Lookup.Found(
                    id,
                    cpu.compute(() -> call.backend().schemas().parse(id, found.schema(), found.dependencies())),
                    found.versions().stream()
                            .min(Comparator.comparing(
                                    version -> !version.subject().startsWith(call.name() + "-"))));
        } catch (SchemaException e) {
            return new Lookup.Failed("schema " + id + " cannot be used: " + e.getMessage());
        }
    }

    /** A key or a value. It is decoded once, and only when a search or the answer needs it. */
    final class Content {
        private final byte @Nullable [] bytes;
        private final Optional<FramedBytes> framed;
        private boolean isTried;
        private @Nullable Decoded decoded;
        private @Nullable String problem;
        private @Nullable String text;

        private Content(byte @Nullable [] bytes, Optional<FramedBytes> framed) {
            this.framed = framed;
            this.bytes = bytes;
        }

        byte @Nullable [] bytes() {
            return bytes;
        }

        /** What a search looks at. */
        @Nullable String text() {
            if (text == null) {
                decode();
                text = decoded == null
                        ? RecordSearch.text(bytes)
                        : decoded.content().json();
            }
            return text;
        }

        Optional<Decoded> decoded() {
            decode();
            return Optional.ofNullable(decoded);
        }

        /** Why bytes that name a schema are not decoded. */
        Optional<String> problem() {
            decode();
            return Optional.ofNullable(problem).map(Printable::message);
        }

        private void decode() {
            if (isTried || framed.isEmpty()) {
                return;
            }
            isTried = true;
            switch (Objects.requireNonNull(loaded.get(framed.get().schema()))) {
                case Lookup.Failed(String reason) -> problem = reason;
                case Lookup.Found(int id, ParsedSchema schema, Optional<SchemaVersion> version) -> {
                    try {
                        decoded = new Decoded(
                                id,
                                schema.format(),
                                version,
                                schema.decode(framed.get().payload()));
                    } catch (SchemaException e) {
                        problem = "the bytes do not fit schema " + id + ": " + e.getMessage();
                    }
                }
            }
            undecoded += problem == null ? 0 : 1;
        }
    }
}
