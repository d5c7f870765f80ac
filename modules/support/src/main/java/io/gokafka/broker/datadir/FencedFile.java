package io.gokafka.broker.datadir;

import java.util.List;
import java.util.UUID;

/** The file {@code fenced-directories}: the data directories that a cluster has replaced, as far as this broker knows. */
public final class FencedFile {
    private static final String NAME = "fenced-directories";

    private FencedFile() {}

    /** The directories, oldest first; empty if the file is missing or belongs to another cluster. */
    public static List<UUID> read(DataDirectory directory, String clusterId) {
        return new ClusterFile(directory.path().resolve(NAME), clusterId).read(UUID::fromString);
    }

    /** Durable on return. */
    public static void write(DataDirectory directory, String clusterId, List<UUID> fenced) {
        new ClusterFile(directory.path().resolve(NAME), clusterId)
                .write(fenced.stream().map(UUID::toString));
    }
}
