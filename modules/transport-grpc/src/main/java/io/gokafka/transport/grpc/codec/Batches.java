package io.gokafka.transport.grpc.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.gokafka.api.record.Header;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.transport.grpc.proto.NewRecord;
import io.gokafka.transport.grpc.proto.NewRecords;
import io.gokafka.transport.grpc.proto.Producer;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts batches and records to and from message fields. */
public final class Batches {
    private Batches() {}

    static ByteString write(RecordBatch batch) {
        return UnsafeByteOperations.unsafeWrap(batch.buffer());
    }

    static ByteString write(LogSlice batches) {
        return UnsafeByteOperations.unsafeWrap(batches.toBuffer());
    }

    static LogSlice readSlice(ByteString bytes) {
        return LogSlice.of(bytes.asReadOnlyByteBuffer());
    }

    /** The single batch in a field, in memory that the broker may modify. */
    static RecordBatch read(ByteString bytes) {
        ByteBuffer buffer = OwnedBytes.of(bytes);
        try {
            RecordBatch batch = RecordBatch.at(buffer);
            if (batch.sizeInBytes() != buffer.remaining()) {
                throw new InvalidBatchException((buffer.remaining() - batch.sizeInBytes())
                        + " unexpected bytes after the batch: send one batch per request");
            }
            return batch;
        } catch (InvalidBatchException e) {
            throw new RequestException(ErrorCode.CORRUPT_BATCH, String.valueOf(e.getMessage()));
        }
    }

    /** Builds a batch from individual records. */
    static RecordBatch pack(NewRecords records, boolean transactional, long now) {
        if (records.getRecordsCount() == 0) {
            throw new IllegalArgumentException("the request has no records: send at least one");
        }
        RecordBatchBuilder builder = new RecordBatchBuilder(RecordBatch.HEADER_SIZE + records.getSerializedSize() + 64);
        if (records.hasProducer()) {
            identify(builder, records.getProducer());
        }
        if (transactional) {
            builder.transactional();
        }
        for (NewRecord record : records.getRecordsList()) {
            builder.append(
                    record.hasTimestampMs() ? record.getTimestampMs() : now,
                    record.hasKey() ? record.getKey().toByteArray() : null,
                    record.hasValue() ? record.getValue().toByteArray() : null,
                    record.getHeadersList().stream().map(Batches::read).toList());
        }
        return builder.build();
    }

    private static void identify(RecordBatchBuilder builder, Producer producer) {
        if (producer.getId() < 0
                || producer.getEpoch() < 0
                || producer.getEpoch() > Short.MAX_VALUE
                || producer.getSequence() < 0) {
            throw new IllegalArgumentException(
                    "a producer must have an ID from InitProducer, an epoch between 0 and 32767 and a non-negative sequence, not "
                            + producer.getId() + ", " + producer.getEpoch() + " and " + producer.getSequence());
        }
        builder.producer(producer.getId(), (short) producer.getEpoch(), producer.getSequence());
    }

    /** Converts a record for a consumer. */
    public static io.gokafka.transport.grpc.proto.Record write(Record record) {
        io.gokafka.transport.grpc.proto.Record.Builder message = io.gokafka.transport.grpc.proto.Record.newBuilder()
                .setOffset(record.offset())
                .setTimestampMs(record.timestamp());
        byte @Nullable [] key = record.key();
        byte @Nullable [] value = record.value();
        if (key != null) {
            message.setKey(UnsafeByteOperations.unsafeWrap(key));
        }
        if (value != null) {
            message.setValue(UnsafeByteOperations.unsafeWrap(value));
        }
        List<Header> headers = record.headers();
        headers.forEach(header -> message.addHeaders(write(header)));
        return message.build();
    }

    private static io.gokafka.transport.grpc.proto.Header write(Header header) {
        io.gokafka.transport.grpc.proto.Header.Builder message =
                io.gokafka.transport.grpc.proto.Header.newBuilder().setKey(header.key());
        byte @Nullable [] value = header.value();
        if (value != null) {
            message.setValue(UnsafeByteOperations.unsafeWrap(value));
        }
        return message.build();
    }

    static Record readRecord(io.gokafka.transport.grpc.proto.Record record) {
        return new Record(
                record.getOffset(),
                record.getTimestampMs(),
                record.hasKey() ? record.getKey().toByteArray() : null,
                record.hasValue() ? record.getValue().toByteArray() : null,
                record.getHeadersList().stream().map(Batches::read).toList());
    }

    private static Header read(io.gokafka.transport.grpc.proto.Header header) {
        return new Header(header.getKey(), header.hasValue() ? header.getValue().toByteArray() : null);
    }
}
