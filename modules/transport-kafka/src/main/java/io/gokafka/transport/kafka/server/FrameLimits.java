package io.gokafka.transport.kafka.server;

import io.gokafka.transport.kafka.api.Api;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Limits a request's size and determines how much memory it is charged, based on its first bytes and before any memory is allocated.
 *
 * @param apis the supported APIs
 * @param maxRequestBytes the maximum request size
 * @param maxKeptBytes how much of one request the heap can hold; see {@link ProduceTrimmer}
 */
record FrameLimits(KafkaApis apis, int maxRequestBytes, int maxKeptBytes) {
    /** The API key, version and correlation ID that start every request. */
    static final int MIN_BYTES = 8;

    /** The arrays in a request without records are decoded into objects, which use roughly this many times the frame's size. */
    private static final int UNFOLDING = 16;

    /** Small requests are admitted even when appends have used all the memory, because heartbeats and commits must not wait for them. */
    private static final int SMALL = 4 << 10;

    /** Limits for a heap that can hold any permitted request. */
    FrameLimits(KafkaApis apis, int maxRequestBytes) {
        this(apis, maxRequestBytes, maxRequestBytes);
    }

    /**
     * Checks a request's size and returns its API.
     *
     * @throws BadRequestException if the size is impossible or over the limit, or the API is unsupported
     */
    Api<?> check(int size, short key) {
        if (size < MIN_BYTES || size > maxRequestBytes) {
            throw new BadRequestException(
                    "invalid request size of " + size + " bytes: must be between " + MIN_BYTES + " and "
                            + maxRequestBytes + " (kafka-max-request-bytes)",
                    ForeignProtocol.of(size));
        }
        if (size > maxKeptBytes && key != ApiKeys.PRODUCE.id) {
            throw new BadRequestException(
                    "a request of " + size + " bytes exceeds the " + maxKeptBytes
                            + " bytes that this broker's heap allows: send smaller requests, or raise GOKAFKA_HEAP",
                    ForeignProtocol.of(size));
        }
        return apis.find(key).orElseThrow(() -> new BadRequestException("API key " + key + " is not supported"));
    }

    /** The number of bytes that a request is charged against the budget. */
    static long weight(Api<?> api, int size) {
        if (size <= SMALL) {
            return 0;
        }
        return carriesRecords(api) ? size : (long) UNFOLDING * size;
    }

    private static boolean carriesRecords(Api<?> api) {
        return api.key() == ApiKeys.PRODUCE;
    }
}
