package io.gokafka.broker.feature;

import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.feature.backups.BackupsFeature;
import io.gokafka.broker.feature.balance.BalanceFeature;
import io.gokafka.broker.feature.group.GroupFeature;
import io.gokafka.broker.feature.links.LinksFeature;
import io.gokafka.broker.feature.management.ManagementFeature;
import io.gokafka.broker.feature.schema.SchemaFeature;
import io.gokafka.broker.feature.share.ShareFeature;
import io.gokafka.broker.feature.tiering.TieringFeature;
import io.gokafka.broker.feature.transaction.TransactionFeature;
import io.gokafka.broker.feature.validation.ValidationFeature;
import java.util.List;

/** The features of a released broker. This is the only class that names them. */
public final class BuiltInFeatures {
    private BuiltInFeatures() {}

    /** All features. A feature that provides a service comes before the features that use the service. */
    public static List<BrokerFeature> all() {
        return List.of(
                new SchemaFeature(),
                new ValidationFeature(),
                new TransactionFeature(CoordinatorClock::of),
                new GroupFeature(CoordinatorClock::of),
                new ShareFeature(CoordinatorClock::of),
                new BalanceFeature(),
                new LinksFeature(),
                new BackupsFeature(),
                new TieringFeature(),
                new ManagementFeature());
    }
}
