package io.gokafka.broker.feature.schema;

import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaConflict;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaDependency;
import io.gokafka.api.request.SchemaMetadata;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.SchemaFormats;
import io.gokafka.api.schema.SchemaKey;
import io.gokafka.api.schema.SchemaLimits;
import io.gokafka.broker.feature.schema.decision.Candidate;
import io.gokafka.broker.feature.schema.decision.Comparisons;
import io.gokafka.broker.feature.schema.decision.Resolution;
import io.gokafka.broker.feature.schema.state.SchemaContent;
import io.gokafka.broker.feature.schema.state.StoredSchema;
import io.gokafka.broker.text.Printable;
import io.gokafka.common.thread.CpuThreads;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Runs the schema formats on platform threads, scheduled fairly between users, and caches recently parsed schemas.
 *
 * <p>Threading: thread-safe; blocks. Errors: {@link RequestException}.
 */
final class SchemaParser {
    /** Separate from other requests' threads, because one comparison may take a second. */
    private static final CpuThreads THREADS =
            new CpuThreads("schema checks", Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 4), 1024);

    /** Counted in characters of text. A parsed schema takes about ten times as much. */
    private static final int CACHED_CHARACTERS = 2 << 20;

    private static final int CACHED_RESULT_BYTES = 16 << 20;
    private static final int MAX_METADATA_BYTES = 1 << 20;

    private final SchemaFormats formats;
    private final BoundedCache<Stored, ParsedSchema> byId = new BoundedCache<>(CACHED_CHARACTERS);

    private final BoundedCache<Resolved, Optional<String>> resolvedIdentities = new BoundedCache<>(CACHED_RESULT_BYTES);

    /** Empty for a text that needs no change. */
    private final BoundedCache<SchemaKey, Optional<String>> portableTexts = new BoundedCache<>(CACHED_RESULT_BYTES);

    private record Resolved(int id, UUID guid, boolean normalize) {}

    /** Includes the text, because an unclean election of the registry's leader can lose an ID. */
    private record Stored(int id, SchemaDefinition schema) {}

    /** A client's schema: what the registry stores, and what it compares. */
    record Parsed(Candidate candidate, ParsedSchema schema) {}

    SchemaParser(SchemaFormats formats) {
        this.formats = formats;
    }

    /** Parses a schema that a client has sent. */
    Parsed parse(SchemaDefinition sent, Resolution resolution, Sender sender, RequestContext client) {
        return compute(client, () -> {
            checkStorable(sent.metadata());
            try {
                ParsedSchema valid = sent.parse(formats, resolution.dependencies());
                return toCandidate(sent, valid, Optional.empty(), resolution, sender);
            } catch (SchemaException.InvalidSchema flaw) {
                String message = Printable.message(String.valueOf(flaw.getMessage()));
                try {
                    return toCandidate(
                            sent,
                            sent.parseRegistered(formats, resolution.dependencies()),
                            Optional.of(message),
                            resolution,
                            sender);
                } catch (SchemaException _) {
                    throw flaw;
                }
            }
        });
    }

    private static Parsed toCandidate(
            SchemaDefinition sent, ParsedSchema read, Optional<String> flaw, Resolution resolution, Sender sender) {
        ParsedSchema normalized = sender == Sender.NORMALIZING ? read.normalizedByClient() : read.normalized();
        ParsedSchema schema = resolution.normalize() && sender != Sender.EXACT_COPY ? normalized : read;
        checkStorable(schema.text());
        SchemaDefinition stored =
                new SchemaDefinition(sent.type(), schema.text(), resolution.references(), sent.metadata());
        SchemaContent content = new SchemaContent(stored, schema.identity(), normalized.identity(), resolution.ids());
        Optional<String> resolved = schema.resolvedIdentity();
        Optional<Candidate.OtherForm> otherForm = resolved.filter(
                        _ -> sent.type().equals(SchemaDefinition.PROTOBUF))
                .map(identity -> new Candidate.OtherForm(
                        new SchemaContent(
                                stored, identity, normalized.resolvedIdentity().orElse(identity), resolution.ids()),
                        !declaresEntries(read)));
        return new Parsed(new Candidate(resolution, content, flaw, resolved, otherForm, Map.of()), schema);
    }

    /** Whether a text declares a map entry before another message. Only then do the two normalizations differ. */
    private static boolean declaresEntries(ParsedSchema schema) {
        return !schema.normalized().text().equals(schema.normalizedByClient().text());
    }

    private static void checkStorable(SchemaMetadata metadata) {
        long bytes = StoredSchema.bytesOf(metadata);
        if (bytes > MAX_METADATA_BYTES) {
            throw invalid("the schema's metadata is " + bytes + " bytes, which exceeds the limit of "
                    + MAX_METADATA_BYTES + "; use fewer or shorter properties and tags");
        }
        metadata.texts().forEach(SchemaParser::checkStorable);
    }

    /** The printed text can be longer than the text that was sent, and it must parse again. */
    private static void checkStorable(String text) {
        if (text.length() > SchemaLimits.MAX_TEXT_LENGTH) {
            throw invalid("the schema is " + text.length() + " characters long as stored, which exceeds the limit of "
                    + SchemaLimits.MAX_TEXT_LENGTH);
        }
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw invalid("the schema contains an unpaired surrogate, which cannot be encoded as UTF-8");
        }
    }

    /** The conflicts of a new schema in one comparison. */
    List<SchemaConflict> compare(ParsedSchema schema, Comparisons.Step step, RequestContext client) {
        StoredSchema stored = step.schema();
        return compute(client, () -> {
            try {
                return schema
                        .compareWith(
                                parsed(stored.id(), stored.definition(), stored.dependencies()),
                                step.backward() ? ParsedSchema.Direction.BACKWARD : ParsedSchema.Direction.FORWARD)
                        .stream()
                        .map(why -> new SchemaConflict(
                                step.version(), step.backward(), why.path(), why.rule(), why.problem(), why.remedy()))
                        .toList();
            } catch (SchemaException e) {
                throw invalid("cannot compare the schema with version " + step.version() + ": " + e.getMessage());
            }
        });
    }

    /** See {@link ParsedSchema#unorderedIdentity}. */
    String unorderedIdentity(ParsedSchema schema, RequestContext client) {
        return compute(client, schema::unorderedIdentity);
    }

    /** The unordered identity of a stored schema. */
    String unorderedIdentity(StoredSchema stored, RequestContext client) {
        return compute(
                client,
                () -> parsed(stored.id(), stored.definition(), stored.dependencies())
                        .unorderedIdentity());
    }

    /** The resolved identity that a stored text would have if a client sent it. Also empty if the text no longer parses. */
    Optional<String> resolvedIdentity(StoredSchema stored, boolean normalize, RequestContext client) {
        Resolved key = new Resolved(stored.id(), stored.guid(), normalize);
        return resolvedIdentities.get(key).orElseGet(() -> {
            Optional<String> identity = compute(client, () -> {
                try {
                    ParsedSchema schema = parsed(stored.id(), stored.definition(), stored.dependencies());
                    return (normalize ? schema.normalized() : schema).resolvedIdentity();
                } catch (SchemaException _) {
                    return Optional.empty();
                }
            });
            resolvedIdentities.put(key, identity, identity.map(String::length).orElse(0));
            return identity;
        });
    }

    /** See {@link io.gokafka.api.schema.SchemaFormat#portableText}. A broker without the format returns the stored text. */
    String portable(DescribeSchema.Result stored, RequestContext client) {
        String text = stored.schema().text();
        SchemaKey key = new SchemaKey(stored.id(), stored.guid());
        return portableTexts
                .get(key)
                .orElseGet(() -> {
                    Optional<String> changed = compute(client, () -> {
                        try {
                            return Optional.of(
                                            formats.get(stored.schema().type()).portableText(text))
                                    .filter(portable -> !portable.equals(text));
                        } catch (SchemaException.UnknownFormat _) {
                            return Optional.empty();
                        }
                    });
                    if (stored.guid().isPresent()) { // an unclean election can lose an ID
                        portableTexts.put(
                                key, changed, changed.map(String::length).orElse(0));
                    }
                    return changed;
                })
                .orElse(text);
    }

    /** The text for {@code format=serialized}. */
    String serialized(DescribeSchema.Result stored, RequestContext client) {
        return compute(
                client,
                () -> parsed(stored.id(), stored.schema(), stored.dependencies())
                        .serializedText()
                        .orElse(stored.schema().text()));
    }

    /** A Protobuf text with each declared map entry replaced by {@code map<>}. */
    String withMaps(DescribeSchema.Result stored, RequestContext client) {
        return compute(
                client,
                () -> parsed(stored.id(), stored.schema(), stored.dependencies())
                        .normalizedByClient()
                        .text());
    }

    /** The names of the formats. */
    List<String> types(RequestContext client) {
        return compute(client, formats::names);
    }

    private ParsedSchema parsed(int id, SchemaDefinition schema, List<SchemaDependency> dependencies) {
        Stored key = new Stored(id, schema);
        return byId.get(key).orElseGet(() -> {
            ParsedSchema parsed = schema.parseRegistered(formats, dependencies);
            byId.put(key, parsed, characters(schema, dependencies));
            return parsed;
        });
    }

    /** The length of a schema with its dependencies. */
    static long characters(SchemaDefinition schema, List<SchemaDependency> dependencies) {
        return schema.text().length()
                + StoredSchema.bytesOf(schema.metadata())
                + dependencies.stream()
                        .mapToLong(each -> each.schema().text().length())
                        .sum();
    }

    private static <T> T compute(RequestContext client, Supplier<T> work) {
        try {
            return THREADS.call(List.of(client.session().user()), work);
        } catch (SchemaException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    private static RequestException invalid(String message) {
        return new RequestException(ErrorCode.INVALID_SCHEMA, Printable.message(message));
    }
}
