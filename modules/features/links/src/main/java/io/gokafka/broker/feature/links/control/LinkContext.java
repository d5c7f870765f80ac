package io.gokafka.broker.feature.links.control;

import io.gokafka.api.source.Source;
import io.gokafka.broker.feature.links.metadata.LinkSource;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.transfer.PortableStates;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The services that all links on a broker share.
 *
 * @param rounds counts the reads of sources
 * @param nanos like {@link System#nanoTime}
 * @param interval the time between polls of a source's topics and state
 */
record LinkContext(
        ClusterCaller cluster,
        PortableStates states,
        LeaderPoller poller,
        Function<LinkSource, Source> sources,
        LongSupplier rounds,
        LongSupplier nanos,
        InstantSource clock,
        Duration interval) {}
