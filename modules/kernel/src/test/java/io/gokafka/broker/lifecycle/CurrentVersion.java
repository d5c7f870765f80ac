package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.Feature;
import io.gokafka.broker.state.FeatureLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** How a scripted member passes the version check. */
final class CurrentVersion {
    private static final int LEVEL = FeatureLevel.NEWEST.number();

    static final DescribeBroker.Result DESCRIPTION = new DescribeBroker.Result(
            new BrokerInfo(new BrokerId("member"), 1, Map.of(), true),
            "test",
            List.of(),
            Duration.ZERO,
            0,
            0,
            0,
            List.of(new Feature(Feature.LEVEL, FeatureLevel.BASE.number(), LEVEL, LEVEL)),
            List.of());

    private CurrentVersion() {}
}
