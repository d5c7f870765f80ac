package io.gokafka.broker.feature.links.copy;

import io.gokafka.api.source.Source;
import io.gokafka.broker.metadata.LinkSource;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * What the copiers of a broker share.
 *
 * @param sources opens a link's source; the caller closes it
 * @param clock the time that is written into logs
 * @param nanos a steady clock
 */
record CopyServices(Function<LinkSource, Source> sources, CopyMemory memory, InstantSource clock, LongSupplier nanos) {}
