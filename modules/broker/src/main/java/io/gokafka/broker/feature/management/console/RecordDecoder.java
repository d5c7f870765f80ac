package io.gokafka.broker.feature.management.console;

import io.gokafka.api.record.Record;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.WireFormat;
import io.gokafka.broker.search.RecordSearch;
import io.gokafka.broker.text.Printable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
        record Found(ParsedSchema schema, Optional<SchemaVersion> version) implements Lookup {}

        record Failed(String reason) implements Lookup {}
    }

    private final Call call;
    private final boolean isOn;
    private final Map<Integer, Lookup> loaded = new HashMap<>();
    private long undecoded;

    /** A decoder that is not on leaves all bytes as they are. */
    RecordDecoder(Call call, boolean isOn) {
        this.call = call;
        this.isOn = isOn;
    }

    boolean isLoaded(Record record) {
        return isLoaded(id(record.key())) && isLoaded(id(record.value()));
    }

    /** Gets the schemas of a record from the registry, with the user's rights. */
    void load(Record record, Cpu cpu) {
        if (loaded.size() >= MOST_LOADED) {
            loaded.clear();
        }
        for (int id : new int[] {id(record.key()), id(record.value())}) {
            if (!isLoaded(id)) {
                loaded.put(id, lookUp(id, cpu));
            }
        }
    }

    /** The key or the value of a record that {@linkplain #isLoaded is loaded}. */
    Content content(byte @Nullable [] bytes) {
        return new Content(bytes);
    }

    /** How many keys and values could not be decoded, although they begin with a schema id. */
    long undecoded() {
        return undecoded;
    }

    private boolean isLoaded(int id) {
        return id == 0 || loaded.containsKey(id);
    }

    /** Ids count from 1, so 0 stands for none. Small numbers in eight bytes begin with that id too. */
    private int id(byte @Nullable [] bytes) {
        return isOn && bytes != null && bytes.length > 0 && bytes[0] == 0
                ? WireFormat.schemaId(bytes).orElse(0)
                : 0;
    }

    private Lookup lookUp(int id, Cpu cpu) {
        DescribeSchema.Result found;
        try {
            found = call.ask(new DescribeSchema(id, DescribeSchema.Detail.KNOWN_VERSIONS));
        } catch (RequestException e) {
            return new Lookup.Failed(
                    e.code() == ErrorCode.UNKNOWN_SCHEMA
                            ? "the bytes begin with schema id " + id + ", but the registry has no such schema"
                            : "schema " + id + " cannot be read: " + e.failure().message());
        }
        try {
            return new Lookup.Found(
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
        private boolean isTried;
        private @Nullable Decoded decoded;
        private @Nullable String problem;
        private @Nullable String text;

        private Content(byte @Nullable [] bytes) {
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

        /** Why bytes that begin with a schema id are not decoded. */
        Optional<String> problem() {
            decode();
            return Optional.ofNullable(problem).map(Printable::message);
        }

        private void decode() {
            int id = isTried ? 0 : id(bytes);
            isTried = true;
            if (id == 0 || bytes == null) {
                return;
            }
            switch (Objects.requireNonNull(loaded.get(id))) {
                case Lookup.Failed(String reason) -> problem = reason;
                case Lookup.Found(ParsedSchema schema, Optional<SchemaVersion> version) -> {
                    try {
                        decoded = new Decoded(id, schema.format(), version, schema.decode(WireFormat.payload(bytes)));
                    } catch (SchemaException e) {
                        problem = "the bytes do not fit schema " + id + ": " + e.getMessage();
                    }
                }
            }
            undecoded += problem == null ? 0 : 1;
        }
    }
}
