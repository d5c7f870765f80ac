package io.gokafka.transport.grpc.server;

import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.memory.MemoryBudget;

/**
 * The limits shared by all calls on a listener.
 *
 * @param received memory for messages that are not yet requests in progress
 * @param requests memory for requests in progress
 * @param answers memory for responses being sent
 * @param reads memory for the data that consume streams have read and decompressed, which is never held for a slow client
 * @param messages memory for the messages that consume streams have sent and their clients have not read
 * @param maxRequestBytes the maximum message size
 * @param maxFetchBytes the maximum size of the batches in one response
 */
record Limits(
        ReceiveBudget received,
        MemoryBudget requests,
        MemoryBudget answers,
        MemoryBudget reads,
        MemoryBudget messages,
        int maxRequestBytes,
        int maxFetchBytes) {
    /** The overhead of a message beyond its batch: names, tags and lengths. */
    private static final int ENVELOPE = 64 << 10;

    static Limits of(ServerSettings settings, int maxRequestBytes) {
        int bytes = settings.maxInFlightBytes();
        int messageBytes = (int) Math.min((long) maxRequestBytes + ENVELOPE, Integer.MAX_VALUE - 8);
        return new Limits(
                new ReceiveBudget(bytes, messageBytes, System::nanoTime),
                MemoryAccount.HEAP.separate("grpc-requests", bytes),
                MemoryAccount.HEAP.pooled("grpc-answers", bytes),
                MemoryAccount.HEAP.pooled("grpc-stream-reads", bytes),
                MemoryAccount.HEAP.pooled("grpc-stream-messages", bytes),
                messageBytes,
                settings.maxFetchBytes());
    }
}
