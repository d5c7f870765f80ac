package io.gokafka.transport.kafka.cluster;

import io.gokafka.api.access.Quotas;
import io.gokafka.api.request.Requests;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.transport.kafka.api.Api;
import java.util.ArrayList;
import java.util.List;

/** The APIs for brokers, topics, settings, logs and producers. */
public final class ClusterApis {
    private ClusterApis() {}

    /** All APIs in this package. */
    public static List<Api<?>> all(Requests requests, TopicDirectory topics, Quotas quotas) {
        List<Api<?>> all = new ArrayList<>();
        all.add(new MetadataApi(requests, topics));
        admin(requests, topics, quotas).forEach(api -> all.add(new AdminApi<>(requests, api)));
        return List.copyOf(all);
    }

    private static List<Api<?>> admin(Requests requests, TopicDirectory topics, Quotas quotas) {
        return List.of(
                new DescribeClusterApi(requests),
                new DescribeQuorumApi(requests),
                new DescribeTopicPartitionsApi(requests),
                new CreateTopicsApi(requests, quotas),
                new DeleteTopicsApi(requests, topics, quotas),
                new CreatePartitionsApi(requests, quotas),
                new DeleteRecordsApi(requests),
                new DescribeConfigsApi(requests),
                new IncrementalAlterConfigsApi(requests),
                new AlterConfigsApi(requests),
                new ListConfigResourcesApi(requests),
                new DescribeLogDirsApi(requests),
                new AlterReplicaLogDirsApi(requests),
                new UnregisterBrokerApi(requests),
                new UpdateFeaturesApi(requests),
                new ElectLeadersApi(requests),
                new AlterPartitionReassignmentsApi(requests),
                new ListPartitionReassignmentsApi(requests),
                new DescribeProducersApi(requests));
    }
}
