package io.gokafka.broker.feature.schema.state;

import io.gokafka.api.request.CompatibilityLevel;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaMetadata;
import io.gokafka.api.request.SchemaMode;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.feature.schema.state.SchemaRecord.GuidImported;
import io.gokafka.broker.feature.schema.state.SchemaRecord.GuidRetired;
import io.gokafka.broker.feature.schema.state.SchemaRecord.IdRetired;
import io.gokafka.broker.feature.schema.state.SchemaRecord.IdsUsed;
import io.gokafka.broker.feature.schema.state.SchemaRecord.SchemaAdded;
import io.gokafka.broker.feature.schema.state.SchemaRecord.SettingsChanged;
import io.gokafka.broker.feature.schema.state.SchemaRecord.VersionAdded;
import io.gokafka.broker.feature.schema.state.SchemaRecord.VersionUsed;
import io.gokafka.broker.feature.schema.state.SchemaRecord.VersionsDeleted;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.StateRecord;
import io.gokafka.broker.text.Printable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Encodes the registry's records. A record's key is the name of its kind. The meaning of a released kind never changes, so a new layout
 * needs a new name and a new feature level.
 */
public final class SchemaCodec {
    private static final String SCHEMA_ADDED = "schema-added";
    private static final String VERSION_ADDED = "version-added";
    private static final String VERSIONS_DELETED = "versions-deleted";
    private static final String SETTINGS_CHANGED = "settings-changed";
    private static final String IDS_USED = "ids-used";
    private static final String ID_RETIRED = "id-retired";
    private static final String VERSION_USED = "version-used";

    private static final String SCHEMA_WITH_GUID_ADDED = "schema-with-guid-added";
    private static final String GUID_IMPORTED = "guid-imported";
    private static final String GUID_RETIRED = "guid-retired";

    private SchemaCodec() {}

    /** A decision that appends these records as one batch. */
    public static <T> Decision<T> decision(List<? extends SchemaRecord> records, T response) {
        return new Decision<>(records.stream().map(SchemaCodec::encode).toList(), response);
    }

    static StateRecord encode(SchemaRecord record) {
        ByteWriter out = new ByteWriter();
        String kind = write(record, out);
        return new StateRecord(kind.getBytes(StandardCharsets.UTF_8), out.toBytes());
    }

    /** Writes the record's fields, and returns its kind. */
    static String write(SchemaRecord record, ByteWriter out) {
        return switch (record) {
            case SchemaAdded r -> {
                write(r.content(), out.number(r.id()));
                r.guid().ifPresent(guid -> write(r.content().metadata(), out.text(guid.toString())));
                yield r.guid().isPresent() ? SCHEMA_WITH_GUID_ADDED : SCHEMA_ADDED;
            }
            case GuidImported r -> {
                write(r.metadata(), out.number(r.id()).text(r.guid().toString()));
                yield GUID_IMPORTED;
            }
            case GuidRetired r -> {
                out.number(r.id()).text(r.guid().toString());
                yield GUID_RETIRED;
            }
            case VersionAdded r -> {
                out.text(r.subject()).number(r.version()).number(r.id()).number(r.registeredAt());
                yield VERSION_ADDED;
            }
            case VersionsDeleted r -> {
                out.text(r.subject()).number(r.versions().size());
                r.versions().forEach(out::number);
                out.number(r.permanent() ? 1 : 0);
                yield VERSIONS_DELETED;
            }
            case SettingsChanged r -> {
                out.text(r.subject())
                        .optional(r.settings().compatibility().map(Enum::name))
                        .optional(r.settings().normalize().map(String::valueOf))
                        .optional(r.settings().mode().map(Enum::name));
                yield SETTINGS_CHANGED;
            }
            case IdsUsed r -> {
                out.number(r.lastId()).number(r.recoveries()).number(r.forgottenUpTo());
                yield IDS_USED;
            }
            case IdRetired r -> {
                out.number(r.id()).text(r.meaning());
                yield ID_RETIRED;
            }
            case VersionUsed r -> {
                out.text(r.subject()).number(r.version());
                yield VERSION_USED;
            }
        };
    }

    private static void write(SchemaContent content, ByteWriter out) {
        SchemaDefinition schema = content.definition();
        out.text(schema.type()).text(schema.text()).text(content.identity()).text(content.normalizedIdentity());
        out.number(schema.references().size());
        for (int i = 0; i < schema.references().size(); i++) {
            SchemaDefinition.Reference reference = schema.references().get(i);
            out.text(reference.name())
                    .text(reference.subject())
                    .number(reference.version())
                    .number(content.referenceIds().get(i));
        }
    }

    /** These bytes are also part of {@link SchemaContent#meaning}. */
    public static void write(SchemaMetadata metadata, ByteWriter out) {
        out.number(metadata.properties().size());
        metadata.properties().forEach((name, value) -> out.text(name).text(value));
        out.number(metadata.tags().size());
        metadata.tags().forEach(tagged -> out.text(tagged.path()).texts(tagged.tags()));
        out.texts(metadata.sensitive());
    }

    /** Throws a {@link RuntimeException} if the bytes are not a valid record of this kind. */
    static SchemaRecord read(String kind, byte[] fields) {
        ByteReader in = new ByteReader(fields);
        SchemaRecord record = switch (kind) {
            case SCHEMA_ADDED -> new SchemaAdded(in.integer(), readContent(in), Optional.empty());
            case SCHEMA_WITH_GUID_ADDED -> readWithGuid(in.integer(), readContent(in), in);
            case GUID_IMPORTED -> new GuidImported(in.integer(), UUID.fromString(in.text()), readMetadata(in));
            case GUID_RETIRED -> new GuidRetired(in.integer(), UUID.fromString(in.text()));
            case VERSION_ADDED -> new VersionAdded(in.text(), in.integer(), in.integer(), in.number());
            case VERSIONS_DELETED -> new VersionsDeleted(in.text(), readNumbers(in), in.integer() != 0);
            case SETTINGS_CHANGED ->
                new SettingsChanged(
                        in.text(),
                        new SchemaSettings(
                                in.optional().map(CompatibilityLevel::valueOf),
                                in.optional().map(Boolean::valueOf),
                                in.optional().map(SchemaMode::valueOf)));
            case IDS_USED -> new IdsUsed(in.integer(), in.integer(), in.integer());
            case ID_RETIRED -> new IdRetired(in.integer(), in.text());
            case VERSION_USED -> new VersionUsed(in.text(), in.integer());
            default ->
                throw new IllegalArgumentException(
                        "unknown schema registry record type '" + Printable.text(kind) + "'");
        };
        in.end();
        return record;
    }

    private static SchemaContent readContent(ByteReader in) {
        String type = in.text();
        String text = in.text();
        String identity = in.text();
        String normalizedIdentity = in.text();
        List<SchemaDefinition.Reference> references = new ArrayList<>();
        List<Integer> ids = new ArrayList<>();
        for (int left = in.length(); left > 0; left--) {
            references.add(new SchemaDefinition.Reference(in.text(), in.text(), in.integer()));
            ids.add(in.integer());
        }
        return new SchemaContent(new SchemaDefinition(type, text, references), identity, normalizedIdentity, ids);
    }

    private static SchemaAdded readWithGuid(int id, SchemaContent content, ByteReader in) {
        UUID guid = UUID.fromString(in.text());
        return new SchemaAdded(id, content.withMetadata(readMetadata(in)), Optional.of(guid));
    }

    /** Reads what {@link #write(SchemaMetadata, ByteWriter)} has written. */
    public static SchemaMetadata readMetadata(ByteReader in) {
        Map<String, String> properties = new HashMap<>();
        for (int left = in.length(); left > 0; left--) {
            properties.put(in.text(), in.text());
        }
        List<SchemaMetadata.Tagged> tags = new ArrayList<>();
        for (int left = in.length(); left > 0; left--) {
            tags.add(new SchemaMetadata.Tagged(in.text(), List.copyOf(in.texts())));
        }
        return new SchemaMetadata(properties, tags, List.copyOf(in.texts()));
    }

    private static List<Integer> readNumbers(ByteReader in) {
        List<Integer> numbers = new ArrayList<>();
        for (int left = in.length(); left > 0; left--) {
            numbers.add(in.integer());
        }
        return numbers;
    }
}
