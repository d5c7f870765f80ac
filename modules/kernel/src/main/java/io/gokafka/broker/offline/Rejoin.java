package io.gokafka.broker.offline;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.broker.datadir.DataDirectory;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.datadir.IdentityFile;
import io.gokafka.broker.datadir.OwnerOnly;
import io.gokafka.broker.datadir.ProgressFile;
import io.gokafka.broker.datadir.RecoveryFile;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.common.file.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Quarantines all of a broker's data, so that it can rejoin as if it had an empty disk. Nothing is deleted: the data becomes a data
 * directory inside the {@link SetAsideFolder}.
 *
 * <p><b>Crash safety.</b> The broker keeps its identity until the last step, and a second run finishes the job.
 */
public final class Rejoin {
    private static final String IDENTITY = "broker.properties";

    private Rejoin() {}

    /**
     * Quarantines the data and returns its new location. Durable on return.
     *
     * @throws ConfigException if the storage directory cannot be renamed, in which case nothing is changed
     */
    public static Path apply(StoppedBroker broker) {
        Path directory = broker.path();
        Path storage = storageOf(broker);
        try {
            Path place = prepare(broker, storage);
            move(storage, place);
            // After a conversion, this directory has stale data that the next startup would open.
            move(directory.resolve(Identity.FIRST_FOLDER), place);
            for (Path file : smallFiles(directory)) {
                move(file, place);
            }
            broker.forgetId();
            Files.delete(directory.resolve(IDENTITY));
            IdentityFile.syncDirectory(directory);
            return place;
        } catch (IOException e) {
            throw new StorageException(
                    "failed to quarantine the data in " + directory + ": " + FileErrors.explain(e), e);
        }
    }

    /** The logs for which the broker has the only replica, according to its own metadata. */
    public static List<LogId> onlyReplicas(StoppedBroker broker, StorageInspection storage) {
        List<BrokerId> alone = List.of(broker.id());
        Set<LogId> stored = Set.copyOf(storage.list());
        return StoredMetadata.read(storage).state().view().topics().values().stream()
                .flatMap(topic -> IntStream.range(0, topic.partitionCount())
                        .filter(p -> topic.replicas(p).equals(alone)
                                || topic.placements().get(p).from().equals(alone))
                        .mapToObj(p -> ClusterImage.logId(topic, p)))
                .filter(stored::contains)
                .toList();
    }

    /**
     * Like {@link #apply}, but the broker keeps its identity and copies of some logs. Its other replicas come back without a vote. Only use
     * this for a directory that is neither fenced nor rolled back.
     *
     * @param opening opens the broker's storage plugin in a directory
     */
    public static Path applyKeeping(StoppedBroker broker, List<LogId> logs, Function<Path, Storage> opening) {
        if (broker.identity().peers().size() < 2) {
            throw new ConfigException("broker '" + broker.id()
                    + "' is the only member of its cluster, so no other broker has the metadata");
        }
        Path storage = storageOf(broker);
        StorageFolder next = broker.nextFolder(broker.storage());
        try {
            Path target = broker.path().resolve(next.name());
            OwnerOnly.createDirectories(target);
            try (Storage old = opening.apply(storage);
                    Storage fresh = opening.apply(target)) {
                fresh.list().forEach(fresh::delete); // left over from an interrupted run
                logs.forEach(log -> copy(log, old, fresh));
            }
            Path place = prepare(broker, storage);
            broker.switchTo(broker.storage(), next);
            move(storage, place);
            forgetOtherDisks(new ProgressFile(broker.path(), broker.identity().clusterId()));
            return place;
        } catch (IOException e) {
            throw new StorageException(
                    "failed to quarantine the data in " + broker.path() + ": " + FileErrors.explain(e), e);
        }
    }

    private static void copy(LogId log, Storage from, Storage to) {
        try (ReplicaStore in = from.open(log, LogConfig.DEFAULT);
                ReplicaStore out = to.open(log, LogConfig.DEFAULT)) {
            new LogCopy(log, in, out, _ -> {}).run();
        }
    }

    private static void forgetOtherDisks(ProgressFile file) throws IOException {
        ProgressFile.Content stored = file.read().orElse(null);
        if (stored != null) {
            file.write(
                    new ProgressFile.Content(
                            stored.createdAt(), stored.history(), Map.of(), stored.addresses(), Set.of()),
                    () -> {});
        }
    }

    /**
     * Reverts {@link #apply}.
     *
     * @param place where the data was quarantined
     * @throws ConfigException if the broker is running, or has joined its cluster since
     */
    public static void undo(Path directory, Path place) {
        try (StoppedBroker kept = StoppedBroker.toChange(place);
                DataDirectory empty = DataDirectory.open(directory, kept.id())) {
            if (empty.identity().isPresent()) {
                throw new ConfigException(
                        directory + " contains newer data; quarantine it first with 'gokafka storage rejoin'");
            }
            move(place.resolve(kept.identity().storageFolder()), directory);
            move(place.resolve(Identity.FIRST_FOLDER), directory);
            for (Path file : smallFiles(place)) {
                move(file, directory);
            }
            move(place.resolve(IDENTITY), directory);
            Folders.delete(place);
        } catch (IOException e) {
            throw new StorageException("failed to restore the data in " + place + ": " + FileErrors.explain(e), e);
        }
    }

    private static Path storageOf(StoppedBroker broker) {
        Path storage = broker.path().resolve(broker.identity().storageFolder());
        if (Files.isSymbolicLink(storage)) {
            throw new ConfigException(storage + " is a symbolic link: move its target and " + broker.path()
                    + " elsewhere manually, then start the broker on an empty data directory");
        }
        return storage;
    }

    /** If an interrupted run has already moved the storage, its destination is reused. */
    private static Path prepare(StoppedBroker broker, Path storage) throws IOException {
        Path place =
                new SetAsideFolder(broker.path()).directory(broker.identity().directory(), Files.exists(storage));
        for (String name : List.of(IDENTITY, "consensus")) {
            if (Files.exists(broker.path().resolve(name))) {
                IdentityFile.replace(
                        place.resolve(name), Files.readString(broker.path().resolve(name)));
            }
        }
        return place;
    }

    private static List<Path> smallFiles(Path directory) {
        return Stream.concat(
                        ProgressFile.NAMES.stream().map(directory::resolve),
                        Stream.of(RecoveryFile.values()).map(file -> file.in(directory)))
                .toList();
    }

    private static void move(Path source, Path place) throws IOException {
        if (Files.exists(source)) {
            Files.move(source, place.resolve(source.getFileName()), StandardCopyOption.ATOMIC_MOVE);
            IdentityFile.syncDirectory(place);
            IdentityFile.syncDirectory(source.resolveSibling("."));
        }
    }
}
