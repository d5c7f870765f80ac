package io.gokafka.broker.feature.schema;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.common.memory.MemoryAccount;
import java.util.List;
import java.util.Optional;

/** The settings of the schema registry. */
public final class SchemaKeys {
    /** The REST API's listen address; empty if it is disabled. */
    public static final ConfigKey<Optional<HostPort>> ADDRESS = new ConfigKey<>(
            "registry-addr",
            "",
            "host:port",
            "Listen address of the schema registry's REST API, such as 127.0.0.1:8081. If unset, no port is opened, but the CLI, the console and gokafka's Java client can still use the registry.",
            text -> text.isEmpty() ? Optional.empty() : Optional.of(HostPort.parse(text)));

    static final ConfigKey<Long> MAX_BYTES = ConfigKey.bytes(
            "registry-max-bytes",
            "64MiB",
            1 << 10,
            512 << 20,
            "Maximum size of the schema registry, counting the text of each schema plus about 0.3 KiB per version. Each replica holds the registry in memory. If unset, the registry is also limited to an eighth of the heap.");

    /** All keys, in the order of the reference. */
    public static final List<ConfigKey<?>> ALL = List.of(ADDRESS, MAX_BYTES);

    private SchemaKeys() {}

    /** The registry's size limit in bytes. The default is lowered for a small heap. */
    static long maxBytes(Settings settings) {
        long bytes = settings.get(MAX_BYTES);
        return settings.isSet(MAX_BYTES) ? bytes : Math.min(bytes, MemoryAccount.HEAP.partOfHeap(8));
    }
}
