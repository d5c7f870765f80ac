package io.gokafka.broker.feature.schema;

import io.gokafka.api.request.CompatibilityLevel;
import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaMode;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.feature.contract.RegistryContent;
import io.gokafka.broker.feature.schema.state.SchemaCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** The format in which a registry's content is exported to another cluster or a backup. Later versions must keep reading it. Pure. */
final class RegistryCodec {
    /**
     * One part of an export. Only the first has settings.
     *
     * @param next the name of the next part; empty for the last
     */
    record Page(RegistryContent content, Optional<String> next) {}

    private RegistryCodec() {}

    static byte[] write(Page page) {
        RegistryContent content = page.content();
        ByteWriter out = new ByteWriter()
                .text(content.revision())
                .number(content.lastId())
                .number(content.unread())
                .optional(page.next())
                .number(content.settings().size());
        content.settings().forEach((subject, settings) -> write(out.text(subject), settings));
        out.number(content.versions().size());
        content.versions().forEach(entry -> write(out, entry));
        return out.toBytes();
    }

    static Page readPage(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        String revision = in.text();
        int lastId = in.integer();
        int unread = in.integer();
        Optional<String> next = in.optional();
        Map<String, SchemaSettings> settings = new TreeMap<>();
        for (int left = in.length(); left > 0; left--) {
            settings.put(in.text(), readSettings(in));
        }
        List<ListSchemas.Entry> versions = new ArrayList<>();
        for (int left = in.length(); left > 0; left--) {
            versions.add(readEntry(in));
        }
        return new Page(
                new RegistryContent(revision, lastId, versions, settings, unread, unread == 0, List.of()), next);
    }

    static ByteWriter write(ByteWriter out, SchemaSettings settings) {
        return out.optional(settings.compatibility().map(Enum::name))
                .optional(settings.normalize().map(String::valueOf))
                .optional(settings.mode().map(Enum::name));
    }

    static SchemaSettings readSettings(ByteReader in) {
        return new SchemaSettings(
                in.optional().map(CompatibilityLevel::valueOf),
                in.optional().map(Boolean::valueOf),
                in.optional().map(SchemaMode::valueOf));
    }

    static ByteWriter write(ByteWriter out, ListSchemas.Entry entry) {
        SchemaVersion version = entry.version();
        SchemaDefinition schema = entry.schema();
        out.text(version.subject()).number(version.version()).number(version.id());
        out.text(schema.type()).number(version.deleted() ? 1 : 0).number(version.registeredAt());
        out.optional(version.guid().map(UUID::toString));
        out.text(schema.text()).number(schema.references().size());
        schema.references()
                .forEach(each -> out.text(each.name()).text(each.subject()).number(each.version()));
        SchemaCodec.write(schema.metadata(), out);
        return out;
    }

    static ListSchemas.Entry readEntry(ByteReader in) {
        SchemaVersion version = new SchemaVersion(
                in.text(),
                in.integer(),
                in.integer(),
                in.text(),
                in.integer() == 1,
                in.number(),
                in.optional().map(UUID::fromString));
        String text = in.text();
        List<SchemaDefinition.Reference> references = new ArrayList<>();
        for (int left = in.length(); left > 0; left--) {
            references.add(new SchemaDefinition.Reference(in.text(), in.text(), in.integer()));
        }
        return new ListSchemas.Entry(
                version, new SchemaDefinition(version.type(), text, references, SchemaCodec.readMetadata(in)));
    }
}
