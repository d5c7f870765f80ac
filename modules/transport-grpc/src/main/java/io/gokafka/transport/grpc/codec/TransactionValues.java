package io.gokafka.transport.grpc.codec;

import io.gokafka.api.request.AbortedTransaction;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.TransactionRef;

/** Transaction values that are converted by hand, because Produce and Fetch use them or because they need validation. */
public final class TransactionValues {
    private TransactionValues() {}

    static io.gokafka.transport.grpc.proto.ProducerIdentity write(ProducerIdentity producer) {
        return io.gokafka.transport.grpc.proto.ProducerIdentity.newBuilder()
                .setId(producer.id())
                .setEpoch(producer.epoch())
                .build();
    }

    static ProducerIdentity read(io.gokafka.transport.grpc.proto.ProducerIdentity producer) {
        if (producer.getId() < 0 || producer.getEpoch() < 0 || producer.getEpoch() > Short.MAX_VALUE) {
            throw badProducer(producer.getId(), producer.getEpoch());
        }
        return new ProducerIdentity(producer.getId(), (short) producer.getEpoch());
    }

    static IllegalArgumentException badProducer(long id, int epoch) {
        return new IllegalArgumentException(
                "a transaction requires a producer ID from InitProducer and an epoch between 0 and 32767, not " + id
                        + " and " + epoch);
    }

    static io.gokafka.transport.grpc.proto.TransactionRef write(TransactionRef transaction) {
        return io.gokafka.transport.grpc.proto.TransactionRef.newBuilder()
                .setTransactionalId(transaction.transactionalId())
                .setJoined(!transaction.joins())
                .build();
    }

    static TransactionRef read(io.gokafka.transport.grpc.proto.TransactionRef transaction) {
        return new TransactionRef(named(transaction.getTransactionalId()), !transaction.getJoined());
    }

    /** Checks that a transactional ID is not empty. */
    static String named(String transactionalId) {
        if (transactionalId.isEmpty()) {
            throw new IllegalArgumentException("transactional_id is not set: specify the producer's transactional ID");
        }
        return transactionalId;
    }

    static io.gokafka.transport.grpc.proto.Isolation write(Isolation isolation) {
        return switch (isolation) {
            // protobuf's default, which takes no bytes
            case READ_UNCOMMITTED -> io.gokafka.transport.grpc.proto.Isolation.ISOLATION_UNSPECIFIED;
            case READ_COMMITTED -> io.gokafka.transport.grpc.proto.Isolation.ISOLATION_READ_COMMITTED;
            case READ_DELAYED -> io.gokafka.transport.grpc.proto.Isolation.ISOLATION_READ_DELAYED;
        };
    }

    /** Reads an isolation level. */
    public static Isolation read(io.gokafka.transport.grpc.proto.Isolation isolation) {
        return switch (isolation) {
            case ISOLATION_UNSPECIFIED, ISOLATION_READ_UNCOMMITTED -> Isolation.READ_UNCOMMITTED;
            case ISOLATION_READ_COMMITTED -> Isolation.READ_COMMITTED;
            case ISOLATION_READ_DELAYED -> Isolation.READ_DELAYED;
            case UNRECOGNIZED ->
                throw new IllegalArgumentException("isolation has an unknown value: use"
                        + " ISOLATION_READ_UNCOMMITTED, ISOLATION_READ_COMMITTED or ISOLATION_READ_DELAYED");
        };
    }

    static io.gokafka.transport.grpc.proto.AbortedTransaction write(AbortedTransaction aborted) {
        return io.gokafka.transport.grpc.proto.AbortedTransaction.newBuilder()
                .setProducerId(aborted.producerId())
                .setFirstOffset(aborted.firstOffset())
                .build();
    }

    static AbortedTransaction read(io.gokafka.transport.grpc.proto.AbortedTransaction aborted) {
        return new AbortedTransaction(aborted.getProducerId(), aborted.getFirstOffset());
    }
}
