/** The {@code file} object store: a directory that all brokers share. It is a plugin, so it exports nothing. */
module io.gokafka.objects.file {
    requires io.gokafka.api;
    requires io.gokafka.common;
    requires static org.jspecify;

    provides io.gokafka.api.objects.ObjectStoreProvider with
            io.gokafka.objects.file.FolderStoreProvider;
}
