package io.gokafka.api.request;

import java.util.List;

/** Tells how far the share groups are whose state a broker coordinates. Ask all brokers to get all groups. */
public record DescribeQueues() implements Request<DescribeQueues.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The figures. A group whose state is changing its leader may be missing.
     *
     * @param partitions those whose group and topic the client may describe
     */
    public record Result(List<QueueFigures> partitions) implements Response {
        public Result {
            partitions = List.copyOf(partitions);
        }
    }
}
