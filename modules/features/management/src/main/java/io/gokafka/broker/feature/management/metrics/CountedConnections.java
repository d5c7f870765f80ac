package io.gokafka.broker.feature.management.metrics;

import io.gokafka.api.access.AddressLimit;
import java.net.InetAddress;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.LongAdder;

/** Counts the open connections that a limit has admitted. */
record CountedConnections(AddressLimit limit, LongAdder open) implements AddressLimit {
    @Override
    public Optional<Runnable> admit(InetAddress address) {
        return limit.admit(address).map(this::count);
    }

    @Override
    public Optional<Runnable> admitKafkaClient(InetAddress address) {
        return limit.admitKafkaClient(address).map(this::count);
    }

    @Override
    public OptionalInt maxKafkaConnections() {
        return limit.maxKafkaConnections();
    }

    private Runnable count(Runnable end) {
        open.increment();
        return () -> {
            open.decrement();
            end.run();
        };
    }
}
