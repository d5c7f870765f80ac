package io.gokafka.api.request;

import io.gokafka.api.BrokerInfo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Describes the broker that answers. */
public record DescribeBroker() implements Request<DescribeBroker.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * What it says of itself.
     *
     * @param info its name and addresses
     * @param version its version
     * @param plugins its plugins, each as name and version
     * @param uptime time since its start
     * @param replicas partitions that it keeps
     * @param leaders partitions that it leads
     * @param logBytes bytes that its logs take on disk
     * @param features what it knows and what its cluster uses; empty when it is of a version that had no features
     * @param openPorts the addresses at which other machines reach it without TLS or without a login, each as {@code name host:port}
     */
    public record Result(
            BrokerInfo info,
            String version,
            List<String> plugins,
            Duration uptime,
            int replicas,
            int leaders,
            long logBytes,
            List<Feature> features,
            List<String> openPorts)
            implements Response {
        public Result {
            plugins = List.copyOf(plugins);
            features = List.copyOf(features);
            openPorts = List.copyOf(openPorts);
        }

        /** One that tells of no open ports. */
        public Result(
                BrokerInfo info,
                String version,
                List<String> plugins,
                Duration uptime,
                int replicas,
                int leaders,
                long logBytes,
                List<Feature> features) {
            this(info, version, plugins, uptime, replicas, leaders, logBytes, features, List.of());
        }

        /** One that tells of no features. */
        public Result(
                BrokerInfo info,
                String version,
                List<String> plugins,
                Duration uptime,
                int replicas,
                int leaders,
                long logBytes) {
            this(info, version, plugins, uptime, replicas, leaders, logBytes, List.of());
        }

        /** A feature by its name; empty when the broker does not know it. */
        public Optional<Feature> feature(String name) {
            return features.stream().filter(f -> f.name().equals(name)).findFirst();
        }
    }
}
