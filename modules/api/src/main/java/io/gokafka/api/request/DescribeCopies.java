package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.util.List;

/** The partitions of copies that the answering broker leads. Only brokers may ask. */
@Internal
public record DescribeCopies() implements Request<DescribeCopies.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** The partitions, of all links. */
    public record Result(List<CopyStatus> partitions) implements Response {
        public Result {
            partitions = List.copyOf(partitions);
        }
    }
}
