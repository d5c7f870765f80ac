package io.gokafka.broker.feature.schema.rest;

import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.RequestContext;
import java.util.List;

/** What the REST API needs of the schema formats. Safe for use by several threads; blocks; throws {@code RequestException}. */
public interface RestFormats {
    /** The names of the formats. */
    List<String> types(RequestContext client);

    /** The text of a schema for {@code format=serialized}. */
    String serialized(DescribeSchema.Result schema, RequestContext client);

    /** The text of a schema in a spelling that Confluent's clients parse. */
    String portable(DescribeSchema.Result schema, RequestContext client);

    /** The text of a Protobuf schema with {@code map<>} in the place of each declared entry. */
    String withMaps(DescribeSchema.Result schema, RequestContext client);
}
