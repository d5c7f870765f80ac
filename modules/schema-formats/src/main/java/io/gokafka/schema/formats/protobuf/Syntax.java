package io.gokafka.schema.formats.protobuf;

import com.google.protobuf.Descriptors.FileDescriptor;

/** The versions of Protobuf's language. They differ in the labels of fields. */
enum Syntax {
    PROTO2,
    PROTO3,
    EDITIONS;

    /** The syntax of a descriptor's field {@code syntax}. */
    static Syntax of(String name) {
        return switch (name) {
            case "proto3" -> PROTO3;
            case "editions" -> EDITIONS;
            default -> PROTO2;
        };
    }

    static Syntax of(FileDescriptor file) {
        return of(file.toProto().getSyntax());
    }
}
