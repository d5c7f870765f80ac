package io.gokafka.simulation.kafka;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.simulation.check.Sent;
import io.gokafka.simulation.runtime.Story;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** One instance of a transactional producer, with the requests of its library's transaction protocol. For one thread. */
final class TransactionalClient {
    private final Session session;
    private final String id;
    private final Destination coordinator;
    private final Map<TopicPartition, Pipeline> pipelines = new HashMap<>();
    private final Set<TopicPartition> added = new HashSet<>();
    private ProducerIdentity producer = new ProducerIdentity(-1, (short) -1);
    private long deadline = Session.FOR_EVER;

    TransactionalClient(Session session, String id) {
        this.session = session;
        this.id = id;
        coordinator = Destination.ofTransactions(id);
    }

    Session session() {
        return session;
    }

    /** Sets the time by {@link System#nanoTime} at which the application stops waiting for the next operations. */
    void deadline(long nanos) {
        deadline = nanos;
    }

    void init(Duration timeout) throws InterruptedException, Failed {
        InitProducerIdResponseData answer = call(
                coordinator,
                new InitProducerIdRequestData().setTransactionalId(id).setTransactionTimeoutMs((int)
                        timeout.toMillis()),
                InitProducerIdResponseData.class,
                InitProducerIdResponseData::errorCode);
        producer = new ProducerIdentity(answer.producerId(), answer.producerEpoch());
        Story.tell(() -> "is initialised");
    }

    /** Sends each record in a batch of its own, and waits for the acknowledgements. */
    void send(TopicPartition partition, List<Sent> records) throws InterruptedException, Failed {
        if (speaksFirstProtocol() && added.add(partition)) {
            addPartition(partition);
        }
        Pipeline pipeline =
                pipelines.computeIfAbsent(partition, _ -> new Pipeline(session, partition, producer, Optional.of(id)));
        records.forEach(record -> pipeline.add(List.of(record)));
        pipeline.flush(deadline);
    }

    private void addPartition(TopicPartition partition) throws InterruptedException, Failed {
        AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(id)
                .setV3AndBelowProducerId(producer.id())
                .setV3AndBelowProducerEpoch(producer.epoch());
        request.v3AndBelowTopics()
                .add(new AddPartitionsToTxnTopic()
                        .setName(partition.topic())
                        .setPartitions(List.of(partition.partition())));
        call(
                coordinator,
                request,
                AddPartitionsToTxnResponseData.class,
                answer -> answer.resultsByTopicV3AndBelow()
                        .iterator()
                        .next()
                        .resultsByPartition()
                        .iterator()
                        .next()
                        .partitionErrorCode());
    }

    void sendOffset(Membership.View member, TopicPartition partition, long offset) throws InterruptedException, Failed {
        if (speaksFirstProtocol()) {
            call(
                    coordinator,
                    new AddOffsetsToTxnRequestData()
                            .setTransactionalId(id)
                            .setProducerId(producer.id())
                            .setProducerEpoch(producer.epoch())
                            .setGroupId(member.group()),
                    AddOffsetsToTxnResponseData.class,
                    AddOffsetsToTxnResponseData::errorCode);
        }
        TxnOffsetCommitRequestTopic topic = new TxnOffsetCommitRequestTopic()
                .setName(partition.topic())
                .setPartitions(List.of(new TxnOffsetCommitRequestPartition()
                        .setPartitionIndex(partition.partition())
                        // Without a member, the offset is a transaction's number, which no recovery may take back.
                        .setCommittedLeaderEpoch(member.epoch() < 0 ? Integer.MAX_VALUE : -1)
                        .setCommittedOffset(offset)));
        TxnOffsetCommitRequestData request = new TxnOffsetCommitRequestData()
                .setTransactionalId(id)
                .setProducerId(producer.id())
                .setProducerEpoch(producer.epoch())
                .setGroupId(member.group())
                .setMemberId(member.id())
                .setGenerationIdOrMemberEpoch(member.epoch())
                .setTopics(List.of(topic));
        call(
                Destination.ofGroup(member.group()),
                request,
                TxnOffsetCommitResponseData.class,
                answer -> answer.topics().getFirst().partitions().getFirst().errorCode());
    }

    void end(boolean commits) throws InterruptedException, Failed {
        EndTxnResponseData answer = call(
                coordinator,
                new EndTxnRequestData()
                        .setTransactionalId(id)
                        .setProducerId(producer.id())
                        .setProducerEpoch(producer.epoch())
                        .setCommitted(commits),
                EndTxnResponseData.class,
                EndTxnResponseData::errorCode);
        added.clear();
        if (!speaksFirstProtocol()) {
            producer = new ProducerIdentity(answer.producerId(), answer.producerEpoch());
            pipelines.clear();
        }
    }

    /** In the first protocol, all transactions of an instance have one epoch. A late request could get into the next transaction. */
    boolean mayBeginAnother() {
        return !speaksFirstProtocol() || session.unanswered() == 0;
    }

    private boolean speaksFirstProtocol() {
        return session.library() == Library.LIBRDKAFKA;
    }

    private <A extends ApiMessage> A call(Destination to, ApiMessage request, Class<A> type, Function<A, Short> errorOf)
            throws InterruptedException, Failed {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        A answer = session.insist(to, request, type, errorOf, deadline).orElseThrow(() -> Failed.timedOut(api));
        Errors error = Errors.forCode(errorOf.apply(answer));
        if (error != Errors.NONE) {
            throw Failed.refused(api, error);
        }
        return answer;
    }

    @Override
    public String toString() {
        return producer.toString();
    }
}
