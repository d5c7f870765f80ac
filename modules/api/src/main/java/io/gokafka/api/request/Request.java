package io.gokafka.api.request;

/**
 * Something that is asked of a broker. Each kind of request is a record.
 *
 * @param <R> the answer to the request
 */
public sealed interface Request<R extends Response>
        permits AlterAcls,
                AlterGroupConfig,
                AlterLogLevels,
                AlterQuotas,
                AlterTopicConfig,
                AlterUser,
                CheckAccess,
                ClassicHeartbeat,
                CommitOffsets,
                CreatePartitions,
                CreateTopic,
                DeleteGroup,
                DeleteOffsets,
                DeleteRecords,
                DeleteTopic,
                DescribeAcls,
                DescribeBroker,
                DescribeConfig,
                DescribeGroup,
                DescribeLogs,
                DescribeProducers,
                DescribeQuotas,
                DescribeReplicas,
                DescribeStatus,
                DescribeTransaction,
                DescribeUsage,
                DescribeUsers,
                ElectLeader,
                EndOfTerm,
                EndTransaction,
                Fetch,
                FetchOffsets,
                FindCoordinator,
                FindTransactionCoordinator,
                GroupHeartbeat,
                InitProducer,
                JoinCluster,
                JoinGroup,
                JoinTransaction,
                LeaveGroup,
                ListConfiguredGroups,
                ListGroups,
                ListOffsets,
                ListReassignments,
                ListTransactions,
                Metadata,
                Produce,
                ReassignPartition,
                RemoveBroker,
                ReportLeaders,
                SyncGroup,
                WriteMarkers {
    /** Which broker answers this request. */
    Destination destination();
}
