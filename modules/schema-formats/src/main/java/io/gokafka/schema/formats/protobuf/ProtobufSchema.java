package io.gokafka.schema.formats.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.gokafka.api.schema.Incompatibility;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ReferencedSchema;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.SchemaFormat;
import io.gokafka.api.schema.SchemaLimits;
import io.gokafka.schema.formats.common.ByteInput;
import io.gokafka.schema.formats.common.ByteOutput;
import io.gokafka.schema.formats.common.Digest;
import io.gokafka.schema.formats.common.Findings;
import io.gokafka.schema.formats.common.JsonReader;
import io.gokafka.schema.formats.common.Parsing;
import io.gokafka.schema.formats.common.Records;
import io.gokafka.schema.formats.common.UnusableSchema;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A parsed Protobuf schema. The identity is that of the printed descriptor, so a text and its serialized form have the same one.
 *
 * <p>A map implies a nested message for its entries. Confluent's Java serializer sends a text that declares this message, and Java then
 * counts the message in the message indexes. So a text that declares an entry before another message has an identity of its own.
 */
final class ProtobufSchema implements ParsedSchema {
    /** The file's name in the serialized form, as in Confluent's registry. */
    private static final String FILE_NAME = "default";

    private final FileDescriptor file;
    private final String text;
    private final Imports imports;

    /** The types that an {@code Any} may hold. */
    private final JsonFormat.TypeRegistry types;

    /** See {@link Messages#countedEntries}. */
    private final Set<Descriptor> countedEntries;

    private ProtobufSchema(String text, Imports imports, Strictness strictness) {
        ParsedFile parsed = FileParser.parse(text);
        this.file = Linker.link(parsed, FILE_NAME, imports, strictness);
        this.text = text;
        this.imports = imports;
        this.types = Imports.typesFor(file);
        this.countedEntries = Messages.countedEntries(file, parsed.isDeclared());
    }

    static ProtobufSchema parse(String source, List<ReferencedSchema> references, Strictness strictness) {
        Imports imports = new Imports();
        for (ReferencedSchema reference : references) {
            Parsing.inReference(reference.name(), () -> imports.add(reference));
        }
        String text = textOf(source, FILE_NAME, imports, strictness);
        SchemaLimits.checkSize(text, references);
        return new ProtobufSchema(text, imports, strictness);
    }

    /** The same definitions in another text. */
    private ProtobufSchema withText(String other) {
        SchemaLimits.checkSize(other, List.of());
        return Parsing.guarded(() -> new ProtobufSchema(other, imports, Strictness.REGISTERED));
    }

    /** A text stays as it is, with its comments. A serialized descriptor is printed with {@code map<>}. */
    static String textOf(String source, String fileName, Imports imports, Strictness strictness) {
        return descriptor(source)
                .map(proto -> Linker.link(ParsedFile.of(proto), fileName, imports, strictness))
                .map(file -> ProtoPrinter.print(file, false, Set.of()))
                .orElse(source);
    }

    /** Each statement of a text has a semicolon or a brace, and so is not Base64. */
    private static Optional<FileDescriptorProto> descriptor(String source) {
        try {
            FileDescriptorProto proto =
                    FileDescriptorProto.parseFrom(Base64.getDecoder().decode(source.strip()));
            return proto.getAllFields().isEmpty() ? Optional.empty() : Optional.of(proto);
        } catch (IllegalArgumentException | InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }

    @Override
    public String format() {
        return SchemaFormat.PROTOBUF;
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public String displayText() {
        return text.strip().contains("\n") ? text : ProtoPrinter.print(file, false, countedEntries);
    }

    @Override
    public String identity() {
        return Digest.of(ProtoPrinter.print(file, false, countedEntries));
    }

    /** The identity of the other form: with declared entries for a text with {@code map<>}, and the reverse. */
    @Override
    public Optional<String> resolvedIdentity() {
        Set<Descriptor> entries = entriesBeforeMessages();
        return entries.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Digest.of(ProtoPrinter.print(file, false, countedEntries.isEmpty() ? entries : Set.of())));
    }

    private Set<Descriptor> entriesBeforeMessages() {
        return Messages.countedEntries(file, _ -> true);
    }

    /** Declares no entry. Each message keeps its position in the descriptor. */
    @Override
    public ProtobufSchema normalizedByClient() {
        return withText(ProtoPrinter.print(file, true, Set.of()));
    }

    @Override
    public String unorderedIdentity() {
        return Digest.of(ProtoPrinter.printUnordered(file));
    }

    @Override
    public ParsedSchema normalized() {
        ProtobufSchema sorted = normalizedByClient();
        return countedEntries.isEmpty()
                ? sorted
                : withText(ProtoPrinter.print(sorted.file, true, sorted.entriesBeforeMessages()));
    }

    @Override
    public Optional<String> serializedText() {
        return Optional.of(Base64.getEncoder().encodeToString(file.toProto().toByteArray()));
    }

    @Override
    public List<Incompatibility> compareWith(ParsedSchema earlier, Direction direction) {
        if (!(earlier instanceof ProtobufSchema other)) {
            return UnusableSchema.notComparable(this, earlier);
        }
        return Findings.of(
                direction,
                findings -> new ProtobufComparison(
                                findings, findings.either(file, other.file), findings.either(other.file, file))
                        .compare());
    }

    @Override
    public List<String> messageNames() {
        return Messages.all(file).stream().map(Descriptor::getFullName).toList();
    }

    @Override
    public Optional<String> messageName(byte[] payload) {
        return Optional.of(Messages.readIndexes(file, new ByteInput(ByteBuffer.wrap(payload)))
                .getFullName());
    }

    @Override
    public byte[] encode(String json, Optional<String> message) {
        Descriptor type = Messages.named(file, message);
        ByteOutput out = new ByteOutput();
        Messages.writeIndexes(type, out);
        out.raw(ProtobufEncoder.encode(type, JsonReader.record(json), types));
        return out.toArray();
    }

    @Override
    public Decoded decode(byte[] payload) {
        Records.checkLength(payload.length);
        try {
            ByteBuffer bytes = ByteBuffer.wrap(payload);
            return decode(Messages.readIndexes(file, new ByteInput(bytes)), bytes);
        } catch (SchemaException.InvalidData misfit) {
            return withoutIndexes(payload).orElseThrow(() -> misfit);
        }
    }

    /** KafkaJS' registry client writes the schema's first message without message indexes. */
    private Optional<Decoded> withoutIndexes(byte[] payload) {
        if (payload.length == 0 || Byte.toUnsignedInt(payload[0]) >> 3 == 0) {
            return Optional.empty(); // a message begins with a field's number, which is never 0
        }
        try {
            return Optional.of(decode(Messages.named(file, Optional.empty()), ByteBuffer.wrap(payload)));
        } catch (SchemaException.InvalidData _) {
            return Optional.empty();
        }
    }

    private Decoded decode(Descriptor type, ByteBuffer bytes) {
        return new Decoded(ProtobufDecoder.decode(type, bytes, types), Optional.of(type.getFullName()));
    }
}
