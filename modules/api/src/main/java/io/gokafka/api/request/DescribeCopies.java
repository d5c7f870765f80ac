package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.util.List;

/** Describes the mirror partitions that the responding broker leads. Inter-broker only. */
@Internal
public record DescribeCopies() implements Request<DescribeCopies.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** The partitions of all links. */
    public record Result(List<CopyStatus> partitions) implements Response {
        public Result {
            partitions = List.copyOf(partitions);
        }
    }
}
