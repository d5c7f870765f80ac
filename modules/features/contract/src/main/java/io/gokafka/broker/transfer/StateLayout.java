package io.gokafka.broker.transfer;

import java.util.Set;

/** Where the parts of a {@link PortableState} are, so that a backup can find them all. */
public sealed interface StateLayout {
    /** A single value, which {@link PortableState#read} builds from the part {@link PortableState#WHOLE}. */
    record Whole() implements StateLayout {}

    /** One part for each of these groups, which any broker can export. */
    record OfGroups(Set<String> groups) implements StateLayout {}

    /** Group positions, which the leaders of an internal topic's partitions export. */
    record Positions(String internalTopic) implements StateLayout {}
}
