package io.gokafka.transport.grpc.codec;

import io.gokafka.api.request.AlterBalance;
import io.gokafka.api.request.AlterBrokerConfig;
import io.gokafka.api.request.AlterLink;
import io.gokafka.api.request.AlterLogLevels;
import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.AlterReplicationFactor;
import io.gokafka.api.request.AlterSchemaConfig;
import io.gokafka.api.request.AlterSchemaMode;
import io.gokafka.api.request.AlterThrottle;
import io.gokafka.api.request.CancelRestore;
import io.gokafka.api.request.CheckAccess;
import io.gokafka.api.request.CheckLink;
import io.gokafka.api.request.CheckPrefixLimits;
import io.gokafka.api.request.CheckRestore;
import io.gokafka.api.request.CheckSchema;
import io.gokafka.api.request.ClaimStore;
import io.gokafka.api.request.CloseShareSession;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CreateBackup;
import io.gokafka.api.request.CreateLink;
import io.gokafka.api.request.DeleteOffsets;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DescribeBackupContent;
import io.gokafka.api.request.DescribeReplicas;
import io.gokafka.api.request.DrainBroker;
import io.gokafka.api.request.ElectLeader;
import io.gokafka.api.request.EndOfTerm;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.ExtendJobs;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.InternalCall;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.ListBackups;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.MoveReplicas;
import io.gokafka.api.request.PauseLink;
import io.gokafka.api.request.PinPartitions;
import io.gokafka.api.request.PromoteTopics;
import io.gokafka.api.request.RaiseFeatureLevel;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.RecoverPartition;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.RemoveBroker;
import io.gokafka.api.request.ReportLeaders;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.api.request.ResumeLink;
import io.gokafka.api.request.ResumeRetention;
import io.gokafka.api.request.ResumeTierDeletion;
import io.gokafka.api.request.SettleJobs;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.api.request.VerifyBackup;
import io.gokafka.api.request.VerifyCopy;
import io.gokafka.api.request.VerifyLink;
import io.gokafka.api.request.WriteMarkers;
import io.gokafka.common.request.CheckShareGroup;
import io.gokafka.common.request.CheckTieringOff;
import io.gokafka.common.request.ContactBroker;
import io.gokafka.common.request.ExportPartition;
import io.gokafka.common.request.FindObject;
import io.gokafka.common.request.FindUnlistedObjects;
import io.gokafka.common.request.ImportState;
import io.gokafka.common.request.JoinCluster;
import io.gokafka.common.request.ListTieredObjects;
import io.gokafka.common.request.MeasureQueues;
import io.gokafka.common.request.OpenShareState;
import io.gokafka.common.request.ReportStalledPartitions;
import io.gokafka.common.request.SyncLinkSchemas;
import io.gokafka.common.request.UploadLog;
import io.gokafka.common.request.WriteShareStates;
import java.time.Duration;
import java.util.Set;

/** How a client calls the requests that have a derived mapping. The defaults are safe for a new request. */
final class CallRules {
    private static final Set<Class<?>> REPEATABLE = Set.of(
            AlterBalance.class,
            AlterBrokerConfig.class,
            AlterLink.class,
            CheckLink.class,
            PauseLink.class,
            PromoteTopics.class,
            ResumeLink.class,
            VerifyCopy.class,
            VerifyLink.class,
            ExportState.class,
            ImportState.class,
            SyncLinkSchemas.class,
            AlterLogLevels.class,
            AlterPrefixLimits.class,
            AlterQuotas.class,
            AlterReplicationFactor.class,
            AlterThrottle.class,
            CheckShareGroup.class,
            CloseShareSession.class,
            ExtendJobs.class,
            SettleJobs.class,
            MeasureQueues.class,
            OpenShareState.class,
            ReportStalledPartitions.class,
            WriteShareStates.class,
            CheckAccess.class,
            CommitOffsets.class,
            ContactBroker.class,
            DeleteOffsets.class,
            DrainBroker.class,
            ElectLeader.class,
            RecoverPartition.class,
            EndOfTerm.class,
            EndTransaction.class,
            FetchOffsets.class,
            GroupHeartbeat.class,
            ShareGroupHeartbeat.class,
            InitProducer.class,
            JoinCluster.class,
            JoinTransaction.class,
            Metadata.class,
            MoveReplicas.class,
            PinPartitions.class,
            AlterSchemaConfig.class,
            AlterSchemaMode.class,
            CheckPrefixLimits.class,
            CheckRestore.class,
            CheckSchema.class,
            RaiseFeatureLevel.class,
            RegisterSchema.class,
            ReportLeaders.class,
            WriteMarkers.class,
            CreateBackup.class,
            VerifyBackup.class,
            RestoreBackup.class,
            CancelRestore.class,
            ResumeRetention.class,
            ExportPartition.class,
            CheckTieringOff.class,
            ClaimStore.class,
            ResumeTierDeletion.class);

    private CallRules() {}

    /** See {@link Mapping#isRepeatable}. A request whose name begins with Describe, List or Find only reads. */
    static boolean isRepeatable(Class<?> type) {
        String name = type.getSimpleName();
        return name.startsWith("Describe")
                || name.startsWith("List")
                || name.startsWith("Find")
                || REPEATABLE.contains(type);
    }

    /** See {@link Mapping#timeout}. */
    static Duration timeout(Request<?> request, Duration usual) {
        if (request instanceof DeleteRecords delete) {
            return delete.timeout().plus(Timeouts.GRACE);
        }
        if (request instanceof ShareFetch fetch) {
            return usual.plus(fetch.maxWait());
        }
        if (request instanceof ReceiveJobs receive) {
            return usual.plus(receive.maxWait());
        }
        if (request instanceof DescribeReplicas describe) {
            return usual.plus(describe.maxWait());
        }
        if (request instanceof CheckLink
                || request instanceof CreateLink
                || request instanceof AlterLink
                || request instanceof VerifyLink
                || request instanceof SyncLinkSchemas) {
            return usual.multipliedBy(60); // the broker waits for the source
        }
        if (request instanceof ListBackups
                || request instanceof VerifyBackup
                || request instanceof RestoreBackup
                || request instanceof CheckRestore
                || request instanceof DescribeBackupContent
                || request instanceof UploadLog
                || request instanceof ListTieredObjects
                || request instanceof FindUnlistedObjects
                || request instanceof ResumeTierDeletion
                || request instanceof ClaimStore
                || request instanceof FindObject) {
            return usual.multipliedBy(60); // the broker waits for the object store
        }
        if (request instanceof InternalCall) {
            return usual.multipliedBy(60); // the sender knows the request, and cancels the call after its own timeout
        }
        if (request instanceof RemoveBroker remove && !remove.cancel()) {
            return usual.multipliedBy(60); // the broker's replicas are copied to other brokers first
        }
        return usual;
    }
}
