package io.gokafka.cli.command.schedules;

import io.gokafka.api.request.Isolation;
import io.gokafka.broker.admin.ClusterAccess;
import io.gokafka.cli.command.shared.PartitionEnds;
import io.gokafka.client.GokafkaClient;
import java.util.List;
import java.util.Optional;

/** A list of waiting records ends at each partition's oldest open transaction, which hides later records even from other producers. */
final class HiddenRecords {
    private HiddenRecords() {}

    /** Explains why a list requested after this call may miss records that were written before it. Blocks. */
    static Optional<String> cause(GokafkaClient client, String topic) {
        List<PartitionEnds.End> blocked = new PartitionEnds(client.topics(), Isolation.READ_COMMITTED)
                .of(ClusterAccess.partitionsOf(client.topics().describe(topic))).stream()
                        .filter(PartitionEnds.End::isBlocked)
                        .toList();
        return blocked.stream()
                .findFirst()
                .map(first -> "an open transaction is hiding the newest records in " + first.partition()
                        + (blocked.size() > 1 ? " and other partitions" : "") + "; see 'gokafka transactions list'");
    }
}
