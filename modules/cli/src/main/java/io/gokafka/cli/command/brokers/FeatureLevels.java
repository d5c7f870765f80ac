package io.gokafka.cli.command.brokers;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.Feature;
import java.util.List;
import java.util.Optional;

/** The feature levels of a cluster and its brokers, as those that answered say. */
record FeatureLevels(List<DescribeBroker.Result> brokers) {
    /** False if no broker responded, or the user may not describe the cluster. */
    boolean areKnown() {
        return !brokers.isEmpty();
    }

    /** What the cluster uses; one that has not heard of it yet does not count. */
    int used() {
        return brokers.stream()
                .flatMap(b -> b.feature(Feature.LEVEL).stream())
                .mapToInt(Feature::used)
                .max()
                .orElse(0);
    }

    /** The ids of the brokers that keep the level from rising by itself. */
    List<String> holders() {
        return brokers.stream()
                .filter(b -> b.feature(Feature.LEVEL_HOLD).isPresent())
                .map(b -> b.info().id().value())
                .sorted()
                .toList();
    }

    /** The highest level that a broker knows; empty when it did not answer. */
    Optional<Integer> known(BrokerId id) {
        return brokers.stream()
                .filter(b -> b.info().id().equals(id))
                .findFirst()
                .flatMap(b -> b.feature(Feature.LEVEL))
                .map(Feature::newest);
    }
}
