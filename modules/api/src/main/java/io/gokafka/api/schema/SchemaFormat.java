package io.gokafka.api.schema;

import java.util.List;

/**
 * The entry point of a schema language plugin, discovered by {@link java.util.ServiceLoader}.
 *
 * <p><b>Lifecycle.</b> A format has no state and nothing to close. Its constructor loads no library.
 *
 * <p><b>Failure.</b> All input is untrusted. A format stays within {@link SchemaLimits}, throws only {@link SchemaException}, and never
 * reads a file or an address that a schema names.
 *
 * <p><b>Threading.</b> Thread-safe. A call never blocks, but may compute for several seconds on the largest input, so do not call it on a
 * broker's virtual threads or on a thread that owns state.
 */
public interface SchemaFormat {
    /** The name of Avro. A request without {@code schemaType} means Avro. */
    String AVRO = "AVRO";

    /** The name of Protobuf. */
    String PROTOBUF = "PROTOBUF";

    /** The name of JSON Schema. */
    String JSON = "JSON";

    /** The {@code schemaType} of the registry's REST API, in uppercase. */
    String name();

    /**
     * Parses and checks a schema.
     *
     * @param text the schema's source text, or its {@link ParsedSchema#serializedText}
     * @param references all schemas that the text refers to, directly or through other references. Each name occurs once, and each schema
     *     comes after those that it refers to.
     * @throws SchemaException.InvalidSchema if the text or a reference is invalid, or a reference is missing
     * @throws SchemaException.LimitExceeded if the schema exceeds {@link SchemaLimits}
     */
    ParsedSchema parse(String text, List<ReferencedSchema> references);

    /**
     * Like {@link #parse}, for a schema that is already registered. It accepts more, because other registries have fewer rules, but gives
     * the same schema for any text that {@link #parse} accepts. If the format cannot use a well-formed text, the result rejects every
     * record and comparison with the reason.
     */
    default ParsedSchema parseRegistered(String text, List<ReferencedSchema> references) {
        return parse(text, references);
    }

    /**
     * Rewrites a stored text so that Confluent's clients can parse it, preserving its meaning and message indexes. Needs no references, and
     * returns the text unchanged if it cannot be parsed.
     */
    default String portableText(String text) {
        return text;
    }
}
