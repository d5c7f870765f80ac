package io.gokafka.cli.command.brokers;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.Feature;
import java.util.List;
import java.util.Optional;

/** The feature levels of a cluster and its brokers, as reported by the brokers that responded. */
record FeatureLevels(List<DescribeBroker.Result> brokers) {
    /** False if no broker responded, or the user may not describe the cluster. */
    boolean areKnown() {
        return !brokers.isEmpty();
    }

    /** The cluster's level. Takes the maximum, because a broker may not have seen the latest raise yet. */
    int used() {
        return brokers.stream()
                .flatMap(b -> b.feature(Feature.LEVEL).stream())
                .mapToInt(Feature::used)
                .max()
                .orElse(0);
    }

    /** The IDs of the brokers that keep the level from rising automatically. */
    List<String> holders() {
        return brokers.stream()
                .filter(b -> b.feature(Feature.LEVEL_HOLD).isPresent())
                .map(b -> b.info().id().value())
                .sorted()
                .toList();
    }

    /** The highest level that a broker supports; empty if it did not respond. */
    Optional<Integer> known(BrokerId id) {
        return brokers.stream()
                .filter(b -> b.info().id().equals(id))
                .findFirst()
                .flatMap(b -> b.feature(Feature.LEVEL))
                .map(Feature::newest);
    }
}
