package io.gokafka.schema.formats.protobuf;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import com.google.protobuf.util.JsonFormat;
import com.google.type.CalendarPeriodProto;
import com.google.type.ColorProto;
import com.google.type.DateProto;
import com.google.type.DateTimeProto;
import com.google.type.DayOfWeekProto;
import com.google.type.DecimalProto;
import com.google.type.ExprProto;
import com.google.type.FractionProto;
import com.google.type.IntervalProto;
import com.google.type.LatLngProto;
import com.google.type.LocalizedTextProto;
import com.google.type.MoneyProto;
import com.google.type.MonthProto;
import com.google.type.PhoneNumberProto;
import com.google.type.PostalAddressProto;
import com.google.type.QuaternionProto;
import com.google.type.TimeOfDayProto;
import io.gokafka.api.schema.ReferencedSchema;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files that a schema can import: its references, and the files that Confluent's clients import without a reference. */
final class Imports {
    private static final Map<String, FileDescriptor> WELL_KNOWN = byName(Stream.of(
            AnyProto.getDescriptor(),
            ApiProto.getDescriptor(),
            DescriptorProtos.getDescriptor(),
            DurationProto.getDescriptor(),
            EmptyProto.getDescriptor(),
            FieldMaskProto.getDescriptor(),
            SourceContextProto.getDescriptor(),
            StructProto.getDescriptor(),
            TimestampProto.getDescriptor(),
            TypeProto.getDescriptor(),
            WrappersProto.getDescriptor()));

    private static final String META = """
            syntax = "proto3";
            package confluent;
            import "google/protobuf/descriptor.proto";
            message Meta { string doc = 1; map<string, string> params = 2; repeated string tags = 3; }
            extend google.protobuf.FileOptions { Meta file_meta = 1088; }
            extend google.protobuf.MessageOptions { Meta message_meta = 1088; }
            extend google.protobuf.FieldOptions { Meta field_meta = 1088; }
            extend google.protobuf.EnumOptions { Meta enum_meta = 1088; }
            extend google.protobuf.EnumValueOptions { Meta enum_value_meta = 1088; }
            """;
    private static final String DECIMAL = """
            syntax = "proto3";
            package confluent.type;
            message Decimal { bytes value = 1; uint32 precision = 2; int32 scale = 3; }
            """;

    private static final String VARIANT = """
            syntax = "proto3";
            package confluent.type;
            message Variant { bytes metadata = 1; bytes value = 2; }
            """;

    /** Serializers send no reference for a file in these folders. */
    private static final List<String> SKIPPED_FOLDERS = List.of("confluent/", "google/protobuf/", "google/type/");

    /** Clients differ in the folder of decimal.proto. */
    private static final Map<String, String> CONFLUENT = Map.of(
            "confluent/meta.proto",
            META,
            "confluent/type/variant.proto",
            VARIANT,
            "confluent/type/decimal.proto",
            DECIMAL,
            "confluent/types/decimal.proto",
            DECIMAL);

    private final Map<String, FileDescriptor> referenced = new HashMap<>();

    /** Parses a reference. Its own imports must have been added before. */
    void add(ReferencedSchema reference) {
        // Options and the JSON mapping work only with the library's own copies of the well-known files.
        if (!WELL_KNOWN.containsKey(reference.name())) {
            String text = ProtobufSchema.textOf(reference.text(), reference.name(), this, Strictness.REGISTERED);
            referenced.put(
                    reference.name(),
                    Linker.link(FileParser.parse(text), reference.name(), this, Strictness.REGISTERED));
        }
    }

    Optional<FileDescriptor> find(String name) {
        return Optional.ofNullable(referenced.get(name))
                .or(() -> Optional.ofNullable(WELL_KNOWN.get(name)))
                .or(() -> Optional.ofNullable(Others.FILES.get(name)));
    }

    /** An empty file in the place of an import that is missing. The importing file can use the import's options, but not its types. */
    static Optional<FileDescriptor> standIn(String name, Strictness strictness) {
        if (strictness == Strictness.NEW && SKIPPED_FOLDERS.stream().noneMatch(name::startsWith)) {
            return Optional.empty();
        }
        ParsedFile empty = ParsedFile.of(FileDescriptorProto.getDefaultInstance());
        return Optional.of(Linker.link(empty, name, new Imports(), strictness));
    }

    /** A file, and all that it imports directly or indirectly. */
    static Set<FileDescriptor> closure(FileDescriptor file) {
        Set<FileDescriptor> all = new LinkedHashSet<>();
        Deque<FileDescriptor> next = new ArrayDeque<>(List.of(file));
        while (!next.isEmpty()) {
            FileDescriptor one = next.removeFirst();
            if (all.add(one)) {
                next.addAll(one.getDependencies());
            }
        }
        return all;
    }

    /** The messages of a file, of its imports, and of the well-known files. */
    static JsonFormat.TypeRegistry typesFor(FileDescriptor file) {
        Set<FileDescriptor> files = closure(file);
        files.addAll(WELL_KNOWN.values());
        // The registry would log a warning for a name that two files define.
        Set<String> names = new HashSet<>();
        JsonFormat.TypeRegistry.Builder registry = JsonFormat.TypeRegistry.newBuilder();
        for (FileDescriptor one : files) {
            if (one.getMessageTypes().stream().allMatch(type -> names.add(type.getFullName()))) {
                registry.add(one.getMessageTypes());
            }
        }
        return registry.build();
    }

    private static Map<String, FileDescriptor> byName(Stream<FileDescriptor> files) {
        return files.collect(Collectors.toUnmodifiableMap(FileDescriptor::getName, file -> file));
    }

    /** Loaded only for a schema that imports one of these files. */
    private static final class Others {
        static final Map<String, FileDescriptor> FILES = byName(Stream.concat(
                CONFLUENT.entrySet().stream()
                        .map(file -> Linker.link(
                                FileParser.parse(file.getValue()), file.getKey(), new Imports(), Strictness.NEW)),
                Stream.of(
                        CalendarPeriodProto.getDescriptor(),
                        ColorProto.getDescriptor(),
                        DateProto.getDescriptor(),
                        DateTimeProto.getDescriptor(),
                        DayOfWeekProto.getDescriptor(),
                        DecimalProto.getDescriptor(),
                        ExprProto.getDescriptor(),
                        FractionProto.getDescriptor(),
                        IntervalProto.getDescriptor(),
                        LatLngProto.getDescriptor(),
                        LocalizedTextProto.getDescriptor(),
                        MoneyProto.getDescriptor(),
                        MonthProto.getDescriptor(),
                        PhoneNumberProto.getDescriptor(),
                        PostalAddressProto.getDescriptor(),
                        QuaternionProto.getDescriptor(),
                        TimeOfDayProto.getDescriptor())));
    }
}
