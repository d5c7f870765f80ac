package io.gokafka.broker.offline;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.datadir.IdentityFile;
import io.gokafka.broker.datadir.ProgressFile;
import io.gokafka.broker.datadir.RecoveryFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Sets all data of a broker aside, so that the broker can return as one with an empty disk. Nothing is deleted: the data becomes a data directory
 * in the {@link SetAsideFolder}.
 *
 * <p><b>What a crash leaves.</b> The broker keeps its identity until the last step, and a second run completes the work.
 */
public final class Rejoin {
    private static final String IDENTITY = "broker.properties";

    private Rejoin() {}

    /**
     * Returns where the data is now; durable when it returns.
     *
     * @throws ConfigException when the storage's folder cannot be renamed; nothing is changed then
     */
    public static Path apply(StoppedBroker broker) {
        Path directory = broker.path();
        String storage = broker.identity().storageFolder();
        if (Files.isSymbolicLink(directory.resolve(storage))) {
            throw new ConfigException(directory.resolve(storage) + " is a link: move its target and " + directory
                    + " elsewhere by hand, and start the broker on an empty data directory");
        }
        try {
            Path place =
                    new SetAsideFolder(directory).directory(broker.identity().directory());
            for (String name : List.of(IDENTITY, "consensus")) {
                if (Files.exists(directory.resolve(name))) {
                    IdentityFile.replace(place.resolve(name), Files.readString(directory.resolve(name)));
                }
            }
            move(directory.resolve(storage), place);
            for (Path file : smallFiles(directory)) {
                move(file, place);
            }
            broker.forgetId();
            Files.delete(directory.resolve(IDENTITY));
            IdentityFile.syncDirectory(directory);
            return place;
        } catch (IOException e) {
            throw new StorageException("the data in " + directory + " is not set aside yet: " + e, e);
        }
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
