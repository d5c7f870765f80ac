package io.gokafka.broker.feature.schema.rest;

import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.RequestContext;
import java.util.List;

/** What the REST API needs from the schema formats. Thread-safe; blocks; throws {@code RequestException}. */
public interface RestFormats {
    /** The names of the formats. */
    List<String> types(RequestContext client);

    /** The text of a schema for {@code format=serialized}. */
    String serialized(DescribeSchema.Result schema, RequestContext client);

    /** A schema's text in a form that Confluent's clients can parse. */
    String portable(DescribeSchema.Result schema, RequestContext client);

    /** A Protobuf schema's text with each declared map entry replaced by {@code map<>}. */
    String withMaps(DescribeSchema.Result schema, RequestContext client);
}
