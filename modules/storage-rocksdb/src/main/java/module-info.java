import io.gokafka.api.storage.StorageProvider;
import io.gokafka.storage.rocksdb.RocksStorageProvider;

/**
 * A shared log for all partitions of a broker, with RocksDB as the offset index; chosen by {@code storage=rocksdb}. Nothing is exported: the plugin is used
 * through {@link StorageProvider}.
 *
 * <p>RocksDB comes without a module descriptor, so it stays in this plugin's layer, and the plugin may not be linked into the
 * image itself.
 */
module io.gokafka.storage.rocksdb {
    requires io.gokafka.api;
    requires io.gokafka.common;
    requires java.management;
    requires jdk.management;
    requires rocksdbjni;
    requires static org.jspecify;

    provides StorageProvider with
            RocksStorageProvider;
}
