package io.gokafka.broker.offline;

import io.gokafka.api.BrokerId;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.datadir.ClusterGeneration;
import io.gokafka.broker.datadir.ConsensusFile;
import io.gokafka.broker.datadir.DataDirectory;
import io.gokafka.broker.datadir.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The data directory of a stopped broker, which cannot be started until {@link #close} is called.
 *
 * <p>Not thread-safe.
 */
public final class StoppedBroker implements AutoCloseable {
    private final DataDirectory directory;

    private StoppedBroker(DataDirectory directory) {
        this.directory = directory;
    }

    /**
     * Opens a directory for inspection, without changing anything in it.
     *
     * @throws ConfigException if the broker is running, or this is not a data directory
     */
    public static StoppedBroker toRead(Path path) {
        return new StoppedBroker(DataDirectory.openStopped(path, false));
    }

    /**
     * Opens a directory for modification.
     *
     * @throws ConfigException if the broker is running, the directory is otherwise in use, or it is not a data directory
     */
    public static StoppedBroker toChange(Path path) {
        return new StoppedBroker(DataDirectory.openStopped(path, true));
    }

    Identity identity() {
        return directory.identity().orElseThrow();
    }

    /** Replaces the identity atomically. Durable on return. */
    void store(Identity identity) {
        directory.store(identity);
    }

    /** See {@link DataDirectory#forgetId}. */
    void forgetId() {
        directory.forgetId();
    }

    /** The broker's ID. */
    public BrokerId id() {
        return identity().broker();
    }

    /** The cluster ID that clients see. */
    public String clusterId() {
        return ClusterGeneration.of(identity().clusterId()).publicId();
    }

    /** The name of the storage plugin that wrote the data. */
    public String storage() {
        return identity().storage();
    }

    /**
     * The name of the consensus plugin that wrote the data. Empty if the directory does not record it, which usually means the built-in
     * engine.
     */
    public Optional<String> consensus() {
        return ConsensusFile.read(path());
    }

    /** The data directory. */
    public Path path() {
        return directory.path();
    }

    /**
     * The directory that belongs exclusively to the storage.
     *
     * @throws ConfigException if it does not exist
     */
    public Path storageFolder() {
        Path folder = path().resolve(identity().storageFolder());
        if (!Files.isDirectory(folder)) {
            throw new ConfigException("broker '" + id() + "' has no data: directory "
                    + folder.toAbsolutePath().normalize() + " does not exist");
        }
        return folder;
    }

    /** The storage directory that follows the current one, for the given storage engine. */
    StorageFolder nextFolder(String storage) {
        return folder().next(storage);
    }

    /** Where storages that were corrupt as a whole are quarantined, including those from before a conversion. */
    public List<Path> storagesSetAside() {
        try {
            return Folders.setAside(path());
        } catch (IOException e) {
            throw new StorageException("cannot read " + path(), e);
        }
    }

    /** The current storage directory. */
    StorageFolder folder() {
        return StorageFolder.parse(identity().storageFolder())
                .orElseThrow(() -> new ConfigException(path() + " keeps its data in an unrecognized directory: "
                        + identity().storageFolder()));
    }

    /** Atomically switches the broker to the data in another directory. Durable on return. */
    void switchTo(String storage, StorageFolder folder) {
        directory.store(identity().convertedTo(storage, folder.name()));
    }

    @Override
    public void close() {
        directory.close();
    }
}
