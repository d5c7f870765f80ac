package io.gokafka.api.request;

import java.util.List;

/**
 * Describes the progress of the share groups whose state a broker coordinates. To get all groups, send it to every broker.
 *
 * @param maxBytes roughly how much memory the statistics may use; 0 or less for no limit. The groups that made progress most recently take
 *     priority
 */
public record DescribeQueues(long maxBytes) implements Request<DescribeQueues.Result> {

    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The statistics. A group may be missing while its state's partition changes leader.
     *
     * @param partitions the partitions whose group and topic the client may describe
     * @param omittedGroups the number of share groups that did not fit; 0 for a client that may not describe the cluster
     * @param lacksGroups whether groups may be missing because a coordinator was loading or busy
     */
    public record Result(List<QueueFigures> partitions, int omittedGroups, boolean lacksGroups) implements Response {

        public Result {
            partitions = List.copyOf(partitions);
        }
    }
}
