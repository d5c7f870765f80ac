package io.gokafka.schema.formats.protobuf;

/** Which rules a file must keep. */
enum Strictness {
    /** The rules of protoc, as far as Confluent's serializers keep them. */
    NEW,
    /** Only the rules without which no record can be read. For a file that a registry holds already. */
    REGISTERED
}
