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

/** A parsed Protobuf schema. The identity is that of the printed descriptor, so the text and the serialized form have the same one. */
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

    private final Origin origin;

    /** Where the text comes from. */
    private enum Origin {
        TEXT,
        /** The client counts the messages of the descriptor that it has sent. */
        DESCRIPTOR,
        /** A text whose messages were moved. */
        MOVED
    }

    private ProtobufSchema(String text, Imports imports, Origin origin, Strictness strictness) {
        ParsedFile parsed = FileParser.parse(text);
        this.file = Linker.link(parsed, FILE_NAME, imports, strictness);
        this.text = text;
        this.imports = imports;
        this.origin = origin;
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
        return new ProtobufSchema(text, imports, text.equals(source) ? Origin.TEXT : Origin.DESCRIPTOR, strictness);
    }

    /** The same definitions in another text. */
    private ProtobufSchema withText(String other, Origin otherOrigin) {
        SchemaLimits.checkSize(other, List.of());
        return Parsing.guarded(() -> new ProtobufSchema(other, imports, otherOrigin, Strictness.REGISTERED));
    }

    /** A text stays as it is, with its comments. A serialized descriptor is printed. */
    static String textOf(String source, String fileName, Imports imports, Strictness strictness) {
        return descriptor(source)
                .map(proto -> Linker.link(ParsedFile.of(proto), fileName, imports, strictness))
                .map(file -> ProtoPrinter.print(file, false, Messages.countedEntries(file, _ -> true)))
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

    /** A registry may hold such a text with the identity that protoc's count gives it, so the stored identity does not find the text. */
    @Override
    public Optional<String> resolvedIdentity() {
        return origin == Origin.MOVED || !countedEntries.isEmpty() ? Optional.of(identity()) : Optional.empty();
    }

    @Override
    public ProtobufSchema asDeclared() {
        String moved = origin == Origin.TEXT ? FileParser.declaredFirst(text) : text;
        return moved.equals(text) ? this : withText(moved, Origin.MOVED);
    }

    @Override
    public ParsedSchema normalizedByClient() {
        ProtobufSchema uncounted = origin == Origin.DESCRIPTOR || countedEntries.isEmpty()
                ? this
                : withText(ProtoPrinter.printUnordered(file), Origin.TEXT);
        return uncounted.asDeclared().normalized();
    }

    @Override
    public String unorderedIdentity() {
        return Digest.of(ProtoPrinter.printUnordered(file));
    }

    @Override
    public ParsedSchema normalized() {
        return withText(ProtoPrinter.print(file, true, countedEntries), origin);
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
