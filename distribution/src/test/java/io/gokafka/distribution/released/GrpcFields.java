package io.gokafka.distribution.released;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import java.util.Locale;
import java.util.stream.Stream;

/** The methods, fields and enum values of a {@code .proto} file, as lines. */
final class GrpcFields {
    private GrpcFields() {}

    static Stream<String> of(FileDescriptor file) {
        return Stream.of(
                        file.getServices().stream()
                                .flatMap(service -> service.getMethods().stream())
                                .map(GrpcFields::line),
                        file.getMessageTypes().stream().flatMap(GrpcFields::of),
                        file.getEnumTypes().stream().flatMap(GrpcFields::of))
                .flatMap(lines -> lines);
    }

    private static Stream<String> of(Descriptor message) {
        return Stream.of(
                        message.getFields().stream().map(GrpcFields::line),
                        message.getNestedTypes().stream().flatMap(GrpcFields::of),
                        message.getEnumTypes().stream().flatMap(GrpcFields::of))
                .flatMap(lines -> lines);
    }

    private static Stream<String> of(EnumDescriptor values) {
        return values.getValues().stream().map(value -> value.getFullName() + " = " + value.getNumber());
    }

    private static String line(MethodDescriptor method) {
        return method.getFullName() + "(" + (method.isClientStreaming() ? "stream " : "")
                + method.getInputType().getName() + ") " + (method.isServerStreaming() ? "stream " : "")
                + method.getOutputType().getName();
    }

    private static String line(FieldDescriptor field) {
        String type = switch (field.getType()) {
            case MESSAGE -> field.getMessageType().getName();
            case ENUM -> field.getEnumType().getName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
        return field.getFullName() + " = " + field.getNumber() + (field.isRepeated() ? " repeated " : " ") + type;
    }
}
