package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Describes the disk usage of the responding broker's logs.
 *
 * @param partitions the partitions to describe; empty for all
 */
public record DescribeLogs(Optional<Set<TopicPartition>> partitions) implements Request<DescribeLogs.Result> {
    public DescribeLogs {
        partitions = partitions.map(Copies::of);
    }

    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The logs.
     *
     * @param directory the directory that holds them
     * @param totalBytes the size of its disk; -1 if unknown
     * @param usableBytes the free space on that disk; -1 if unknown
     * @param logs the logs of the requested partitions that the broker hosts
     */
    public record Result(String directory, long totalBytes, long usableBytes, List<Log> logs) implements Response {
        public Result {
            logs = List.copyOf(logs);
        }
    }

    /**
     * A log.
     *
     * @param partition the partition
     * @param bytes its size on disk
     * @param lag the number of offsets by which it trails the high watermark that it knows of; 0 or more
     */
    public record Log(TopicPartition partition, long bytes, long lag) {}
}
