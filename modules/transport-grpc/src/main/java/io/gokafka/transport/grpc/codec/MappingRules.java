package io.gokafka.transport.grpc.codec;

import com.google.protobuf.ByteString;
import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.CheckAccess;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.DescribeLogs;
import io.gokafka.api.request.DescribeProducers;
import io.gokafka.api.request.DescribeQuotas;
import io.gokafka.api.request.DescribeReplicas;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.DescribeTransaction;
import io.gokafka.api.request.DescribeUsage;
import io.gokafka.api.request.DescribeUsers;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.FindTransactionCoordinator;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.GroupState;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.LeaveGroup;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.RemoveBroker;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.api.request.TransactionState;
import io.gokafka.api.request.WriteMarkers;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.transport.grpc.codec.derive.Derivation;
import io.gokafka.transport.grpc.codec.derive.Rules;
import io.gokafka.transport.grpc.codec.derive.Substitute;
import io.gokafka.transport.grpc.proto.AlterQuotasRequest;
import io.gokafka.transport.grpc.proto.Broker;
import io.gokafka.transport.grpc.proto.ConfigChange;
import io.gokafka.transport.grpc.proto.DescribeConfigRequest;
import io.gokafka.transport.grpc.proto.DescribeQuotasResponse;
import io.gokafka.transport.grpc.proto.ErrorDetail;
import io.gokafka.transport.grpc.proto.ListOffsetsRequest;
import io.gokafka.transport.grpc.proto.RemoveBrokerRequest;
import java.time.Duration;
import java.util.UUID;

/**
 * The differences between the API's records and their messages. A request needs no rule if its fields have the names and types of its
 * components; see {@link io.gokafka.transport.grpc.codec.derive}.
 */
final class MappingRules {
    private static final Substitute NEGATED = Substitute.of(Boolean.class, Boolean.class, is -> !is, is -> !is);
    private static final Substitute TRANSACTIONAL_ID =
            Substitute.of(String.class, String.class, id -> id, TransactionValues::named);

    /** For responses only, because an epoch in a request needs a range check. */
    private static final Substitute EPOCH =
            Substitute.of(Short.class, Integer.class, Short::intValue, Integer::shortValue);

    /** The same default as in Kafka's clients. */
    private static final Duration TRANSACTION_TIMEOUT = Duration.ofMinutes(1);

    static final Derivation DERIVATION = new Derivation(all());

    private MappingRules() {}

    private static Rules all() {
        Rules rules = new Rules();
        values(rules);
        log(rules);
        cluster(rules);
        groups(rules);
        queues(rules);
        transactions(rules);
        security(rules);
        monitoring(rules);
        rules.whenUnknown(DescribeSchema.Detail.class, _ -> DescribeSchema.Detail.SCHEMA);
        return rules;
    }

    /** The types that any request may use. */
    private static void values(Rules rules) {
        rules.send(Duration.class, Long.class, Values::millis, Duration::ofMillis);
        rules.send(UUID.class, String.class, UUID::toString, Values::readUuid);
        rules.send(BrokerId.class, String.class, BrokerId::value, BrokerId::new);
        rules.send(HostPort.class, String.class, HostPort::toString, HostPort::parse);
        rules.send(BrokerInfo.class, Broker.class, Values::write, Values::read);
        rules.send(Failure.class, ErrorDetail.class, Failures::write, Failures::read);
    }

    private static void log(Rules rules) {
        rules.send(ListOffsets.class, ListOffsetsRequest.class, IrregularMessages::write, IrregularMessages::read);
        rules.rename(ListOffsets.Result.class, "exact", "approximate").send(ListOffsets.Result.class, "exact", NEGATED);
        rules.rename(DeleteRecords.class, "offset", "before_offset");
        rules.send(DeleteRecords.class, "timeout", timeout(Timeouts.DEFAULT));
        rules.send(DescribeProducers.Producer.class, "epoch", EPOCH);
        Substitute negativeIsNone =
                Substitute.of(Integer.class, Integer.class, term -> Math.max(-1, term), term -> term);
        rules.send(DescribeProducers.Producer.class, "coordinatorTerm", negativeIsNone);
    }

    private static void cluster(Rules rules) {
        rules.send(RemoveBroker.class, RemoveBrokerRequest.class, IrregularMessages::write, IrregularMessages::read);
        rules.send(
                DescribeConfig.class, DescribeConfigRequest.class, IrregularMessages::write, IrregularMessages::read);
        rules.send(
                AlterTopicConfig.Change.class, ConfigChange.class, IrregularMessages::write, IrregularMessages::read);
        rules.whenUnknown(DescribeConfig.Source.class, _ -> DescribeConfig.Source.DEFAULT);
        rules.whenUnknown(DescribeConfig.Type.class, _ -> DescribeConfig.Type.STRING);
        rules.rename(DescribeBroker.Result.class, "info", "broker");
        rules.inline(DescribeLogs.Log.class, "partition");
        rules.rename(DescribeReplicas.class, "known", "known_version");
        Substitute roundedDown = Substitute.of(Duration.class, Long.class, Duration::toMillis, Duration::ofMillis);
        rules.send(DescribeReplicas.class, "maxWait", roundedDown);
        rules.rename(DescribeReplicas.Missing.class, "topic", "topic_id");
    }

    private static void groups(Rules rules) {
        rules.whenUnknown(GroupType.class, _ -> GroupType.CONSUMER);
        refuseUnknown(rules, GroupState.class, "a group");
        rules.inline(GroupHeartbeat.class, "extras");
        rules.inline(DescribeGroup.Member.class, "more");
        rules.rename(LeaveGroup.Result.class, "failures", "results");
    }

    private static void queues(Rules rules) {
        rules.send(LogSlice.class, ByteString.class, Batches::write, Batches::readSlice);
        rules.send(Record.class, io.gokafka.transport.grpc.proto.Record.class, Batches::write, Batches::readRecord);
        rules.send(
                ReceiveJobs.class,
                "maxJobs",
                Substitute.of(Integer.class, Integer.class, jobs -> jobs, jobs -> jobs == 0 ? 1 : jobs));
        rules.whenUnknown(ShareFetch.AcquireMode.class, _ -> ShareFetch.AcquireMode.RECORD_LIMIT);
    }

    private static void transactions(Rules rules) {
        rules.send(
                ProducerIdentity.class,
                io.gokafka.transport.grpc.proto.ProducerIdentity.class,
                TransactionValues::write,
                TransactionValues::read);
        rules.whenAbsent(ProducerIdentity.class, () -> {
            throw TransactionValues.badProducer(0, 0); // protobuf would read an absent producer as ID 0
        });
        rules.send(
                TransactionRef.class,
                io.gokafka.transport.grpc.proto.TransactionRef.class,
                TransactionValues::write,
                TransactionValues::read);
        refuseUnknown(rules, TransactionState.class, "a transaction");
        rules.rename(InitProducer.Transactional.class, "id", "transactional_id");
        rules.send(InitProducer.Transactional.class, "id", TRANSACTIONAL_ID);
        rules.send(InitProducer.Transactional.class, "timeout", timeout(TRANSACTION_TIMEOUT));
        rules.send(InitProducer.Result.class, "producerEpoch", EPOCH);
        rules.send(FindTransactionCoordinator.class, "transactionalId", TRANSACTIONAL_ID);
        rules.send(JoinTransaction.class, "transactionalId", TRANSACTIONAL_ID);
        rules.send(EndTransaction.class, "transactionalId", TRANSACTIONAL_ID);
        rules.rename(EndTransaction.class, "renews", "keeps_epoch").send(EndTransaction.class, "renews", NEGATED);
        rules.send(DescribeTransaction.class, "transactionalId", TRANSACTIONAL_ID);
        rules.rename(DescribeTransaction.Result.class, "started", "start_time_ms");
        rules.rename(ListTransactions.Transaction.class, "started", "start_time_ms");
        rules.rename(WriteMarkers.Result.class, "failures", "outcomes");
    }

    private static void security(Rules rules) {
        rules.send(Acl.class, AclFilter.class, AclFilter::of, AlterAcls::aclOf);
        rules.rename(AclFilter.class, "type", "resource_type").rename(AclFilter.class, "patterns", "pattern_type");
        rules.whenAbsent(AclFilter.Patterns.class, () -> AclFilter.Patterns.ANY);
        rules.inline(CheckAccess.class, "right").rename(Right.class, "type", "resource_type");
        rules.send(ScramCredential.class, String.class, ScramCredential::encoded, ScramCredential::parse);
        rules.send(ScramMechanism.class, String.class, ScramMechanism::saslName, MappingRules::mechanism);
        rules.rename(DescribeUsers.User.class, "isSuper", "super_user");
        rules.send(AlterQuotas.class, AlterQuotasRequest.class, QuotaMessages::write, QuotaMessages::read);
        rules.send(
                DescribeQuotas.Result.class, DescribeQuotasResponse.class, QuotaMessages::write, QuotaMessages::read);
    }

    private static void monitoring(Rules rules) {
        rules.inline(DescribeStatus.Result.class, "counts");
        rules.rename(DescribeStatus.Broker.class, "info", "broker");
        rules.rename(DescribeStatus.Broker.class, "bytes", "log_bytes");
        rules.rename(DescribeUsage.Log.class, "bytes", "log_bytes");
    }

    /** A timeout where 0 means the default. */
    private static Substitute timeout(Duration byDefault) {
        return Substitute.of(Duration.class, Long.class, Values::millis, millis -> Timeouts.read(millis, byDefault));
    }

    private static <E extends Enum<E>> void refuseUnknown(Rules rules, Class<E> type, String what) {
        rules.whenUnknown(type, state -> {
            throw new IllegalArgumentException(what + " has an unrecognized state: " + state);
        });
    }

    private static ScramMechanism mechanism(String name) {
        return ScramMechanism.named(name)
                .orElseThrow(() -> new IllegalArgumentException(
                        "the mechanism must be SCRAM-SHA-256 or SCRAM-SHA-512, not '" + name + "'"));
    }
}
