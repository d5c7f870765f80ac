package io.gokafka.broker.feature.group.classic;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A completed generation of a classic group, as it is stored.
 *
 * @param number the generation ID, which counts rebalances
 * @param protocolType the kind of group, such as {@code consumer}
 * @param protocol the chosen protocol; empty without members
 * @param leader the ID of the member that computed the assignment; empty without members
 * @param emptySince when the last member left, in epoch milliseconds; 0 while there are members
 * @param members the members by ID
 */
public record ClassicGeneration(
        int number,
        String protocolType,
        Optional<String> protocol,
        Optional<String> leader,
        long emptySince,
        SortedMap<String, ClassicMember> members) {
    public ClassicGeneration {
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    }
}
