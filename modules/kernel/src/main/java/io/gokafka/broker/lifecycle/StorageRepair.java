package io.gokafka.broker.lifecycle;

import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.datadir.DataDirectory;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.datadir.IdentityFile;
import io.gokafka.broker.datadir.OwnerOnly;
import io.gokafka.broker.hosting.Repairs;
import io.gokafka.broker.offline.Folders;
import io.gokafka.common.file.FileErrors;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.InstantSource;
import java.util.function.Function;

/**
 * Opens the storage. If it is corrupt as a whole, as a database shared by all logs can be, it is quarantined once another broker is the
 * metadata leader. Its directory is durably renamed, and the broker continues with an empty one, as if it had lost its logs. The broker
 * knows that its cluster already exists, so it neither votes as if it had its state nor bootstraps anything, but catches up from the
 * others. ({@link Repairs} handles a single corrupt log.)
 *
 * <p>This does not happen while an earlier directory is still quarantined, because that one may have the last copy of a partition, and it
 * is the disk that needs repair.
 *
 * <p>Threading: confined to the startup thread.
 */
final class StorageRepair {

    private static final System.Logger LOG = System.getLogger(StorageRepair.class.getName());

    private final DataDirectory directory;
    private final Identity identity;
    private final OtherCopy otherCopy;
    private final InstantSource clock;

    StorageRepair(DataDirectory directory, Identity identity, OtherCopy otherCopy, InstantSource clock) {
        this.directory = directory;
        this.identity = identity;
        this.otherCopy = otherCopy;
        this.clock = clock;
    }

    /**
     * Opens the storage, replacing a corrupt one with an empty one.
     *
     * @param opening opens the storage in a directory
     * @throws StorageException if it cannot be opened; a corrupt storage that cannot be replaced is left untouched
     */
    Storage open(Function<Path, Storage> opening) {
        Path folder = directory.storageFolder();
        try {
            return opening.apply(folder);
        } catch (StorageException e) {
            if (!Repairs.isDamage(e)) {
                throw e;
            }
            setAside(folder, e);
            return opening.apply(directory.storageFolder());
        }
    }

    private void setAside(Path folder, StorageException damage) {
        String found = "the storage in " + folder + " is corrupt: " + damage.getMessage();
        if (!isWithOthers()) {
            throw new StorageException(found + "; no other broker has this data, so it was left untouched: inspect the"
                    + " damage with 'gokafka storage verify " + directory.path()
                    + "' and restore a copy of that directory."
                    + " If you have no copy, start a new, empty cluster with a different, empty --data-dir");
        }
        try {
            Path real = folder.toRealPath();
            Path aside = Folders.asideOf(folder);
            checkFree(aside, found);
            otherCopy.await(damage);
            move(real, aside);
            LOG.log(
                    Level.ERROR,
                    found + "; all of it was quarantined in " + aside + ", and this broker will re-replicate from the"
                            + " others as if it had lost its disk. The quarantined data is deleted once all local partitions"
                            + " have been back in sync for a day, or when the disk is full");
        } catch (IOException e) {
            throw new StorageException(
                    found + "; cannot quarantine it to re-replicate from the other brokers (" + FileErrors.explain(e)
                            + "): move the contents of " + folder + " elsewhere and restart the broker");
        }
    }

    private boolean isWithOthers() {
        return identity.begun()
                && identity.metadataVoters().stream().anyMatch(voter -> !voter.equals(identity.broker()));
    }

    private static void checkFree(Path aside, String found) {
        if (Files.exists(aside)) {
            throw new StorageException(found + "; " + aside
                    + " still holds corrupt storage from an earlier failure, so both were left untouched: check the disk, then move "
                    + aside + " elsewhere and restart the broker");
        }
    }

    private void move(Path folder, Path aside) throws IOException {

        Files.setLastModifiedTime(folder, FileTime.from(clock.instant())); // a rename does not update it
        Files.move(folder, aside, StandardCopyOption.ATOMIC_MOVE);
        OwnerOnly.createDirectories(folder);
        // Fsync before anything is stored in the new directory, or a power failure could bring back the old one.
        IdentityFile.syncDirectory(folder.resolveSibling("."));
    }
}
