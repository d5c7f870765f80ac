package io.gokafka.transport.grpc.server;

import io.gokafka.api.record.Record;
import io.gokafka.transport.grpc.codec.Batches;
import io.gokafka.transport.grpc.proto.ConsumeResponse;

/** Splits records into messages, because a compressed batch may need several. Not thread-safe. */
final class RecordMessages {
    private final ConsumeRead read;
    private final ConsumeSink sink;
    private final int room;
    private ConsumeResponse.Builder message;
    private int size;
    private long sent;
    private long next;

    /** @param offset the stream's current position */
    RecordMessages(long offset, ConsumeRead read, ConsumeSink sink) throws InterruptedException {
        this.read = read;
        this.sink = sink;
        room = sink.room();
        message = read.message();
        sent = offset;
        next = offset;
    }

    /** The stream's position once everything added has been sent. */
    long next() {
        return next;
    }

    /** The stream's current position. */
    long sent() {
        return sent;
    }

    /** Adds the next record. Returns false if the previous message could not be sent, after which this object must not be used. */
    boolean add(Record record) throws InterruptedException {
        io.gokafka.transport.grpc.proto.Record written = Batches.write(record);
        int bytes = written.getSerializedSize();
        if (message.getRecordsCount() > 0 && size + bytes > room && !flush()) {
            return false;
        }
        message.addRecords(written);
        size += bytes;
        next = record.offset() + 1;
        return true;
    }

    /** Skips to an offset, before which there are no more records. */
    void skipTo(long offset) {
        next = Math.max(next, offset);
    }

    /** Sends the pending records, even if only the position has moved. */
    boolean flush() throws InterruptedException {
        if (next > sent) {
            if (!sink.send(message.setNextOffset(next).build())) {
                return false;
            }
            sent = next;
            message = read.message();
            size = 0;
        }
        return true;
    }
}
