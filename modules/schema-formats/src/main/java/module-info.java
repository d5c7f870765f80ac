/** The schema formats Avro, Protobuf and JSON Schema. A plugin: nothing depends on it, so nothing is exported. */
module io.gokafka.schema.formats {
    requires com.fasterxml.jackson.core;
    requires com.fasterxml.jackson.databind;
    requires com.google.protobuf;
    requires com.google.protobuf.util;
    requires com.google.re2j; // patterns of JSON Schema
    requires com.networknt.schema;
    requires io.gokafka.api;
    requires io.gokafka.common;
    requires org.apache.avro;
    requires proto.google.common.protos; // the imports google/type/*.proto
    requires static org.jspecify;

    provides io.gokafka.api.schema.SchemaFormat with
            io.gokafka.schema.formats.avro.AvroFormat,
            io.gokafka.schema.formats.json.JsonSchemaFormat,
            io.gokafka.schema.formats.protobuf.ProtobufFormat;
}
