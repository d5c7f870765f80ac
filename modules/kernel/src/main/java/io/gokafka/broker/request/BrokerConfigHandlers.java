package io.gokafka.broker.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.AlterBrokerConfig;
import io.gokafka.api.request.DescribeBrokerConfig;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.config.BrokerSettings;
import io.gokafka.broker.dynamic.DynamicSettings;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import java.time.Duration;
import java.util.Optional;

/** Changes and describes the settings of running brokers. */
record BrokerConfigHandlers(ClusterMetadata metadata, MetadataBarrier barrier, BrokerSettings file) {

    void addTo(RequestRouter router) {
        router.addBlocking(AlterBrokerConfig.class, this::alter);
        router.addBlocking(DescribeBrokerConfig.class, (request, _) -> describe(request.broker()));
    }

    private AlterBrokerConfig.Result alter(AlterBrokerConfig request, RequestContext context)
            throws InterruptedException {
        return barrier.change(request, () -> metadata.alterConfig(request), context);
    }

    private DescribeBrokerConfig.Result describe(Optional<BrokerId> broker) {
        ClusterImage image = metadata.image();
        if (broker.isPresent() && image.broker(broker.get()).isEmpty()) {
            throw new RequestException(ErrorCode.UNKNOWN_BROKER, "broker '" + broker.get() + "' does not exist");
        }
        return new DescribeBrokerConfig.Result(DynamicSettings.ALL.stream()
                .map(setting -> ConfigDescription.entry(
                        setting.name(),
                        setting.type(),
                        setting.documentation(),
                        image.brokerConfigs().valuesOf(setting.name(), broker),
                        setting.inFile().flatMap(this::inFile),
                        setting.usual()))
                .toList());
    }

    /** The value from the static configuration, in Kafka's format. */
    private Optional<String> inFile(String name) {
        return file.keys().stream()
                .filter(key -> key.name().equals(name) && file.settings().isSet(key))
                .findFirst()
                .map(key -> switch ((Object) file.settings().get(key)) {
                    case Duration time -> Long.toString(time.toMillis());
                    case Integer count when count == 0 -> Integer.toString(Integer.MAX_VALUE); // no connection limit
                    case Object value -> value.toString();
                });
    }
}
