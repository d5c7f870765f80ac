package io.gokafka.schema.formats.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Prints a descriptor as a {@code .proto} text. Parsing the text gives each message its position again, which the message indexes of
 * records rely on. The identity of a schema is a digest of this text: a change of the layout gives registered schemas a second id.
 */
final class ProtoPrinter {
    private final StringBuilder text = new StringBuilder();
    private final Options options;
    private final Syntax syntax;
    private final boolean sorts;
    private final boolean keepsPositions;

    /** The entries of maps that are printed as messages. */
    private final Set<Descriptor> spelledOut;

    private int indent;

    private ProtoPrinter(FileDescriptor file, boolean sorts, boolean keepsPositions, Set<Descriptor> spelledOut) {
        this.spelledOut = spelledOut;
        this.options = new Options(file);
        this.syntax = Syntax.of(file);
        this.sorts = sorts;
        this.keepsPositions = keepsPositions;
    }

    /**
     * The text of a file.
     *
     * @param sorts whether imports, fields, enums, their values and reservations are sorted
     * @param spelledOut the result of {@link Messages#countedEntries}
     */
    static String print(FileDescriptor file, boolean sorts, Set<Descriptor> spelledOut) {
        ProtoPrinter printer = new ProtoPrinter(file, sorts, true, spelledOut);
        printer.file(file);
        return printer.text.toString();
    }

    /** A sorted text with the nested messages behind all fields. The messages may get other positions, as no entry of a map is spelled out. */
    static String printUnordered(FileDescriptor file) {
        ProtoPrinter printer = new ProtoPrinter(file, true, false, Set.of());
        printer.file(file);
        return printer.text.toString();
    }

    private void file(FileDescriptor file) {
        FileDescriptorProto proto = file.toProto();
        line(
                syntax == Syntax.EDITIONS
                        ? "edition = \"" + proto.getEdition().name().replace("EDITION_", "") + "\";"
                        : "syntax = \"" + syntax.name().toLowerCase(Locale.ROOT) + "\";");
        if (!file.getPackage().isEmpty()) {
            line("package " + file.getPackage() + ";");
        }
        List<String> imports = IntStream.range(0, proto.getDependencyCount())
                .mapToObj(i -> "import " + importKind(proto, i) + Options.quote(proto.getDependencyBytes(i)) + ";")
                .toList();
        paragraph(ordered(imports, Comparator.naturalOrder()));
        paragraph(optionStatements(proto.getOptions()));
        Nested nested = new Nested(file.getMessageTypes(), file.getExtensions());
        extensions(file.getExtensions(), nested);
        nested.printRest();
        ordered(file.getEnumTypes(), Comparator.comparing(EnumDescriptor::getName))
                .forEach(this::enumeration);
        file.getServices().forEach(this::service);
    }

    private static String importKind(FileDescriptorProto file, int index) {
        return file.getPublicDependencyList().contains(index)
                ? "public "
                : file.getWeakDependencyList().contains(index) ? "weak " : "";
    }

    private void body(String header, Descriptor message) {
        DescriptorProto proto = message.toProto();
        block(header, () -> {
            optionStatements(proto.getOptions()).forEach(this::line);
            ranges("reserved", proto.getReservedRangeList().stream().map(r -> new Range(r.getStart(), r.getEnd() - 1)));
            reservedNames(proto.getReservedNameList());
            ranges(
                    "extensions",
                    proto.getExtensionRangeList().stream().map(r -> new Range(r.getStart(), r.getEnd() - 1)));
            Nested nested = new Nested(
                    message.getNestedTypes(),
                    Stream.concat(message.getFields().stream(), message.getExtensions().stream())
                            .toList());
            fields(message, nested);
            extensions(message.getExtensions(), nested);
            nested.printRest();
            ordered(message.getEnumTypes(), Comparator.comparing(EnumDescriptor::getName))
                    .forEach(this::enumeration);
        });
    }

    private void fields(Descriptor message, Nested nested) {
        Comparator<FieldDescriptor> byNumber = Comparator.comparingInt(FieldDescriptor::getNumber);
        Set<OneofDescriptor> printed = new HashSet<>();
        for (FieldDescriptor field : ordered(message.getFields(), byNumber)) {
            OneofDescriptor oneof = field.getRealContainingOneof();
            if (oneof == null) {
                nested.printBefore(field);
                field(field);
            } else if (printed.add(oneof)) {
                oneof.getFields().forEach(nested::printBefore);
                block("oneof " + oneof.getName(), () -> {
                    optionStatements(oneof.toProto().getOptions()).forEach(this::line);
                    ordered(oneof.getFields(), byNumber).forEach(this::field);
                });
            }
        }
    }

    private void extensions(List<FieldDescriptor> extensions, Nested nested) {
        for (FieldDescriptor field : extensions) {
            nested.printBefore(field);
            block("extend ." + field.getContainingType().getFullName(), () -> field(field));
        }
    }

    private void field(FieldDescriptor field) {
        String rest = " = " + field.getNumber() + inBrackets(fieldOptions(field));
        if (isGroup(field)) {
            body(label(field) + "group " + field.getMessageType().getName() + rest, field.getMessageType());
        } else {
            String type = isMap(field) && !printsMap(field)
                    ? "." + field.getMessageType().getFullName()
                    : typeName(field);
            line((printsMap(field) ? "" : label(field)) + type + " " + field.getName() + rest + ";");
        }
    }

    private String label(FieldDescriptor field) {
        if (field.isRepeated()) {
            return "repeated ";
        }
        if (syntax == Syntax.EDITIONS || field.getRealContainingOneof() != null) {
            return "";
        }
        if (field.isRequired()) {
            return "required ";
        }
        return syntax == Syntax.PROTO2 || field.toProto().getProto3Optional() ? "optional " : "";
    }

    /** A field's type as it stands in the text. */
    static String typeName(FieldDescriptor field) {
        if (isMap(field)) {
            Descriptor entry = field.getMessageType();
            return "map<" + typeName(entry.findFieldByNumber(1)) + ", " + typeName(entry.findFieldByNumber(2)) + ">";
        }
        return switch (field.getJavaType()) {
            case MESSAGE -> "." + field.getMessageType().getFullName();
            case ENUM -> "." + field.getEnumType().getFullName();
            default -> TypeParser.scalarName(field.toProto().getType());
        };
    }

    /** A text can also spell out a map's entry, under any name. */
    private static boolean isMap(FieldDescriptor field) {
        return field.isMapField()
                && field.getContainingType().equals(field.getMessageType().getContainingType())
                && field.getMessageType().getName().equals(TypeParser.entryName(field.getName()));
    }

    private boolean printsMap(FieldDescriptor field) {
        return isMap(field) && !spelledOut.contains(field.getMessageType());
    }

    private static boolean isGroup(FieldDescriptor field) {
        return field.toProto().getType() == FieldDescriptorProto.Type.TYPE_GROUP;
    }

    private List<String> fieldOptions(FieldDescriptor field) {
        List<String> all = new ArrayList<>();
        if (field.hasDefaultValue()) {
            all.add("default = " + Options.value(field, field.getDefaultValue()));
        }
        if (!field.getJsonName().equals(defaultJsonName(field.getName()))) {
            all.add("json_name = " + Options.quote(ByteString.copyFromUtf8(field.getJsonName())));
        }
        all.addAll(options.print(field.toProto().getOptions()));
        return all;
    }

    private static String defaultJsonName(String name) {
        StringBuilder json = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c != '_') {
                json.append(i > 0 && name.charAt(i - 1) == '_' ? Character.toUpperCase(c) : c);
            }
        }
        return json.toString();
    }

    private void enumeration(EnumDescriptor type) {
        EnumDescriptorProto proto = type.toProto();
        // The first value is the default, so it stays first.
        Comparator<EnumValueDescriptor> order = Comparator.comparing(
                        (EnumValueDescriptor value) -> value.getIndex() > 0)
                .thenComparingInt(EnumValueDescriptor::getNumber);
        block("enum " + type.getName(), () -> {
            optionStatements(proto.getOptions()).forEach(this::line);
            ranges("reserved", proto.getReservedRangeList().stream().map(r -> new Range(r.getStart(), r.getEnd())));
            reservedNames(proto.getReservedNameList());
            for (EnumValueDescriptor value : ordered(type.getValues(), order)) {
                line(value.getName() + " = " + value.getNumber()
                        + inBrackets(options.print(value.toProto().getOptions())) + ";");
            }
        });
    }

    private void service(ServiceDescriptor service) {
        block("service " + service.getName(), () -> {
            optionStatements(service.toProto().getOptions()).forEach(this::line);
            for (MethodDescriptor method : service.getMethods()) {
                String header = "rpc " + method.getName() + (method.isClientStreaming() ? "(stream ." : "(.")
                        + method.getInputType().getFullName() + ") returns "
                        + (method.isServerStreaming() ? "(stream ." : "(.")
                        + method.getOutputType().getFullName() + ")";
                List<String> statements = optionStatements(method.toProto().getOptions());
                if (statements.isEmpty()) {
                    line(header + ";");
                } else {
                    block(header, () -> statements.forEach(this::line));
                }
            }
        });
    }

    private void ranges(String keyword, Stream<Range> ranges) {
        for (Range range : ordered(ranges.toList(), Comparator.comparingInt(Range::first))) {
            line(keyword + " " + range.first() + (range.last() == range.first() ? "" : " to " + range.last()) + ";");
        }
    }

    private void reservedNames(List<String> names) {
        for (String name : ordered(names, Comparator.<String>naturalOrder())) {
            boolean isBare = syntax == Syntax.EDITIONS && name.matches("[A-Za-z_]\\w*");
            line("reserved " + (isBare ? name : Options.quote(ByteString.copyFromUtf8(name))) + ";");
        }
    }

    private List<String> optionStatements(Message values) {
        return options.print(values).stream()
                .map(option -> "option " + option + ";")
                .toList();
    }

    private static String inBrackets(List<String> options) {
        return options.isEmpty() ? "" : " [" + String.join(", ", options) + "]";
    }

    private <T> List<T> ordered(List<T> items, Comparator<? super T> order) {
        return sorts ? items.stream().sorted(order).toList() : items;
    }

    private void paragraph(List<String> lines) {
        if (!lines.isEmpty()) {
            text.append('\n');
            lines.forEach(this::line);
        }
    }

    private void block(String header, Runnable content) {
        if (indent == 0) {
            text.append('\n');
        }
        line(header + " {");
        indent++;
        content.run();
        indent--;
        line("}");
    }

    private void line(String line) {
        text.repeat("  ", indent).append(line).append('\n');
    }

    private record Range(int first, int last) {}

    /** The messages of one scope. A map or a group defines a message where its field stands, so the other messages go between the fields. */
    private final class Nested {
        private final Deque<Descriptor> unprinted;
        private final Set<Descriptor> definedByFields;

        Nested(List<Descriptor> types, List<FieldDescriptor> fields) {
            unprinted = new ArrayDeque<>(types);
            definedByFields = fields.stream()
                    .filter(field -> printsMap(field) || isGroup(field))
                    .map(FieldDescriptor::getMessageType)
                    .collect(Collectors.toSet());
            if (!keepsPositions) {
                unprinted.removeAll(definedByFields);
            }
        }

        void printBefore(FieldDescriptor field) {
            if (keepsPositions && (printsMap(field) || isGroup(field))) {
                printRest();
                unprinted.pollFirst();
            }
        }

        /** Prints the messages up to the next one that a field defines. */
        void printRest() {
            while (!unprinted.isEmpty() && !definedByFields.contains(unprinted.getFirst())) {
                Descriptor message = unprinted.removeFirst();
                body("message " + message.getName(), message);
            }
        }
    }
}
