package io.gokafka.transport.kafka.server;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The limits and services shared by all of a listener's connections.
 *
 * @param frames the request size limits
 * @param memory the memory for in-flight requests
 * @param memoryWithoutRights a separate pool for users with no permissions, so that their requests cannot block anyone else's
 * @param badClients logs why connections were closed
 * @param unserved the clients that have requested an unsupported version
 * @param wrongProtocolReply responds to clients that use other protocols
 * @param start holds back requests while the broker is starting
 * @param isServing whether the broker is currently serving requests
 * @param threads serves the busiest connections
 * @param nanos a clock like {@link System#nanoTime}
 */
record ConnectionLimits(
        FrameLimits frames,
        RequestMemory memory,
        RequestMemory memoryWithoutRights,
        BadClientLog badClients,
        UnservedClients unserved,
        WrongProtocolReply wrongProtocolReply,
        StartGate start,
        BooleanSupplier isServing,
        BusyThreads threads,
        LongSupplier nanos) {}
