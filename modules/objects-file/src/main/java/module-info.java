/** The object store {@code file}: a folder that all brokers share. A plugin: nothing depends on it, so nothing is exported. */
module io.gokafka.objects.file {
    requires io.gokafka.api;
    requires io.gokafka.common;
    requires static org.jspecify;

    provides io.gokafka.api.objects.ObjectStoreProvider with
            io.gokafka.objects.file.FolderStoreProvider;
}
