package io.gokafka.transport.grpc.codec;

import io.gokafka.api.request.ListOffsets;
import io.gokafka.transport.grpc.proto.Edge;

/** The start and end of a log. */
public final class Edges {
    private Edges() {}

    /** The offset query for the start or the end. */
    public static ListOffsets.Query query(Edge edge) {
        return switch (edge) {
            case EDGE_EARLIEST -> new ListOffsets.Query.Earliest();
            case EDGE_LATEST -> new ListOffsets.Query.Latest();
            case EDGE_MAX_TIMESTAMP -> new ListOffsets.Query.MaxTimestamp();
            case EDGE_EARLIEST_LOCAL -> new ListOffsets.Query.EarliestLocal();
            case EDGE_LATEST_TIERED -> new ListOffsets.Query.LatestTiered();
            case EDGE_EARLIEST_PENDING_UPLOAD -> new ListOffsets.Query.EarliestPendingUpload();
            case EDGE_UNSPECIFIED, UNRECOGNIZED ->
                throw new IllegalArgumentException(
                        "edge is not set: use EDGE_EARLIEST, EDGE_LATEST or EDGE_MAX_TIMESTAMP");
        };
    }
}
