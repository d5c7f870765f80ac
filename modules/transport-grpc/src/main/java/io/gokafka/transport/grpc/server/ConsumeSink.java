package io.gokafka.transport.grpc.server;

import io.gokafka.transport.grpc.proto.ConsumeResponse;

/** The destination of a consume stream's messages. */
interface ConsumeSink {
    /** The approximate size that the next message may have. */
    int room() throws InterruptedException;

    /**
     * Returns whether the message was sent. If not, the client is slow and others need the memory, so the caller should release what it
     * read and fetch it again later.
     */
    boolean send(ConsumeResponse message) throws InterruptedException;
}
