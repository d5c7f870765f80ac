package io.gokafka.broker.feature.group;

import io.gokafka.api.access.Rights;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.coordinator.ImageTopics;
import io.gokafka.broker.coordinator.StateBudget;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.feature.group.config.GroupSettings;
import io.gokafka.broker.feature.group.timeout.MemberTimeouts;
import io.gokafka.broker.feature.transaction.TransactionFeature;
import io.gokafka.broker.partition.write.TransactionCheck;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Makes a {@link BrokerWorld} with groups and transactions. */
public final class GroupBroker {
    private GroupBroker() {}

    /** The group coordinators tick only when a test says so. */
    public static BrokerWorld create() {
        return new BrokerWorld(nanos -> {
            CoordinatorClock clock = new CoordinatorClock(InstantSource.system(), nanos);
            return List.of(new TransactionFeature(clock), new GroupFeature(clock));
        });
    }

    /** A runtime has no state: this one finds the coordinators that the feature's runtime has opened. */
    public static CoordinatorRuntime<GroupCoordinator> coordinators(BrokerWorld world, BooleanSupplier isServing) {
        GroupServices services = new GroupServices(
                GroupSettings.from(BrokerWorld.SETTINGS),
                _ -> Map.of(),
                new ImageTopics(world.metadata::latest),
                new CoordinatorClock(InstantSource.system(), world::nanos),
                () -> world.metadata.image().level(),
                world.features.find(TransactionCheck.class).orElseThrow(),
                new MemberTimeouts(),
                Rights.ALL);
        return new CoordinatorRuntime<>(
                services.coordinatorType(StateBudget.unbounded()),
                world.metadata,
                world.hosted,
                world.kernel.directory(),
                isServing);
    }
}
