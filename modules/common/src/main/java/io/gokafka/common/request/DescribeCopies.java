package io.gokafka.common.request;

import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import java.util.List;

/** Describes the mirror partitions that the responding broker leads. Inter-broker only. */
public record DescribeCopies() implements InternalRequest<DescribeCopies.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** The partitions of all links. */
    public record Result(List<CopyStatus> partitions) implements InternalResponse {
        public Result {
            partitions = List.copyOf(partitions);
        }
    }
}
