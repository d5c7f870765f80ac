/** Online backups to an object store, and restores. */
module io.gokafka.feature.backups {
    requires io.gokafka.feature.contract;
    requires io.gokafka.kernel;
    requires static org.jspecify;

    provides io.gokafka.broker.metadata.MetadataPart with
            io.gokafka.broker.feature.backups.metadata.BackupsPart;
    provides io.gokafka.broker.extension.BrokerFeature with
            io.gokafka.broker.feature.backups.BackupsFeature;
}
