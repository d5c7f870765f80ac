/** Rebalancing, repair and draining of brokers. */
module io.gokafka.feature.balance {
    requires io.gokafka.feature.contract;
    requires io.gokafka.kernel;
    requires static org.jspecify;

    provides io.gokafka.broker.metadata.MetadataPart with
            io.gokafka.broker.feature.balance.metadata.BalancePart;
    provides io.gokafka.broker.extension.BrokerFeature with
            io.gokafka.broker.feature.balance.BalanceFeature;
}
