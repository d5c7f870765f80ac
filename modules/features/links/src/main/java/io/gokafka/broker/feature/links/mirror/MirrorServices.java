package io.gokafka.broker.feature.links.mirror;

import io.gokafka.api.source.Source;
import io.gokafka.broker.feature.links.metadata.LinkSource;
import java.time.InstantSource;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The services that all mirror partitions on a broker share.
 *
 * @param sources opens a link's source, which the caller closes
 * @param gates creates a link's gate, given the link's ID
 * @param clock the wall clock, for times written to logs
 * @param nanos the monotonic clock
 */
record MirrorServices(
        Function<LinkSource, Source> sources,
        Function<UUID, RecordGate> gates,
        FetchMemory memory,
        InstantSource clock,
        LongSupplier nanos) {}
