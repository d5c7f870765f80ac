package io.gokafka.transport.grpc.server;

import io.gokafka.api.memory.MemoryAccount;
import io.gokafka.api.memory.MemoryBudget;

/**
 * What all calls of a listener share.
 *
 * @param received memory of messages that are not yet requests in progress
 * @param requests memory of requests in progress
 * @param answers memory of answers on their way
 * @param reads memory of what consume streams have read and unpacked; it is never kept for a client that is slow
 * @param messages memory of what consume streams have sent and their clients have not taken
 * @param maxRequestBytes the largest message that is read
 * @param maxFetchBytes the most batches in one answer
 */
record Limits(
        ReceiveBudget received,
        MemoryBudget requests,
        MemoryBudget answers,
        MemoryBudget reads,
        MemoryBudget messages,
        int maxRequestBytes,
        int maxFetchBytes) {
    /** What a message has beside its batch: names, tags, lengths. */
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
