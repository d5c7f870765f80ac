package io.gokafka.broker.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeReplicas;
import io.gokafka.api.request.ElectLeader;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.ListConfiguredGroups;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Produce;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.feature.group.GroupCoordinator;
import io.gokafka.broker.feature.group.GroupHandlers;
import io.gokafka.broker.feature.transaction.TransactionHandlers;
import io.gokafka.broker.feature.transaction.TransactionParts;
import io.gokafka.broker.hosting.HostedPartitions;
import io.gokafka.broker.metadata.BrokerRemoval;
import io.gokafka.broker.metadata.ClusterMetadata;
import io.gokafka.broker.peer.MetadataLeader;
import io.gokafka.broker.peer.PartitionLeader;
import io.gokafka.broker.security.BrokerSecurity;
import java.nio.file.Path;
import java.util.List;

/** All handlers, put together. */
public final class RequestHandlers {
    private final ClusterDirectory cluster;
    private final ClusterMetadata metadata;
    private final HostedPartitions hosted;
    private final MetadataLeader leader;
    private final PartitionLeader partitions;
    private final CoordinatorRuntime<GroupCoordinator> groups;
    private final TransactionParts transactions;
    private final BrokerRemoval removal;
    private final ConfigDescription describeConfig;
    private final BrokerId self;
    private final DescribeBrokerHandler describeBroker;
    private final Path dataDirectory;
    private final boolean autoCreateTopics;
    private final BrokerSecurity security;

    /** Makes them. */
    public RequestHandlers(
            ClusterDirectory cluster,
            ClusterMetadata metadata,
            HostedPartitions hosted,
            MetadataLeader leader,
            PartitionLeader partitions,
            CoordinatorRuntime<GroupCoordinator> groups,
            TransactionParts transactions,
            BrokerRemoval removal,
            ConfigDescription describeConfig,
            BrokerId self,
            String version,
            List<String> plugins,
            Path dataDirectory,
            boolean autoCreateTopics,
            BrokerSecurity security) {
        this.security = security;
        this.cluster = cluster;
        this.metadata = metadata;
        this.hosted = hosted;
        this.leader = leader;
        this.partitions = partitions;
        this.groups = groups;
        this.transactions = transactions;
        this.removal = removal;
        this.describeConfig = describeConfig;
        this.self = self;
        this.describeBroker = new DescribeBrokerHandler(
                self, version, plugins, hosted, cluster, security.openPorts().all());
        this.dataDirectory = dataDirectory;
        this.autoCreateTopics = autoCreateTopics;
    }

    /** Gives a router its handlers and opens it. */
    public void open(RequestRouter router) {
        Failures failures = new Failures(cluster);
        TopicCreation creation = new TopicCreation(metadata, leader, cluster);
        TopicLookup lookup = new TopicLookup(metadata, hosted, cluster, creation, failures, autoCreateTopics);
        router.add(Produce.class, new ProduceHandler(lookup));
        FetchHandler fetch = new FetchHandler(lookup, failures);
        router.add(
                Fetch.class,
                (request, context) -> fetch.handle(security.quotas().limit(request, context), context));
        new PartitionHandlers(hosted, lookup, failures, new MetadataLogEnds(metadata, leader), dataDirectory)
                .addTo(router);
        router.add(Metadata.class, new MetadataHandler(metadata, leader, cluster, lookup, MetadataHandler.CREATION));
        UncleanElection unclean = new UncleanElection(self, metadata, leader, hosted, cluster, partitions);
        router.add(ElectLeader.class, new ElectLeaderHandler(self, lookup, hosted, cluster, partitions, unclean));
        router.add(DescribeBroker.class, describeBroker);
        router.add(DescribeReplicas.class, (BlockingHandler<DescribeReplicas, DescribeReplicas.Result>)
                (request, context) -> cluster.report(request).toAnswer());
        router.add(DescribeConfig.class, describeConfig);
        router.add(ListConfiguredGroups.class, describeConfig::configuredGroups);
        new ClusterHandlers(metadata, leader, creation, removal, cluster).addTo(router);
        new GroupHandlers(metadata, groups, creation).addTo(router);
        new SecurityHandlers(metadata, leader, security).addTo(router);
        ProducerIds ids = new ProducerIds(metadata, leader);
        new TransactionHandlers(metadata, cluster, creation, failures, ids, transactions, leader::isBroker)
                .addTo(router);
        router.tellFeatures(() -> Features.at(cluster.level()));
        router.open(failures);
    }
}
