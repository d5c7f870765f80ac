package io.gokafka.broker.datadir;

import io.gokafka.api.BrokerId;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.config.ThisHost;
import io.gokafka.common.file.FileErrors;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A broker's data directory. It belongs to one broker of one cluster, and only one process at a time may use it.
 *
 * <p>Lifecycle: from {@link #open} to {@link #close}. The lock is always released when the process exits.
 */
public final class DataDirectory implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(DataDirectory.class.getName());
    private static final String LOCK_FILE = ".lock";
    private static final String IDENTITY_FILE = "broker.properties";
    private static final int UUID_LENGTH = 36;

    private final Path path;
    private final @Nullable FileChannel lockChannel;
    private final @Nullable FileLock lock;
    private final UUID directoryId;
    private @Nullable Identity identity;
    private volatile boolean isClosedToOlderVersions;

    private DataDirectory(
            Path path,
            @Nullable FileChannel lockChannel,
            @Nullable FileLock lock,
            UUID directoryId,
            @Nullable Identity identity)
            throws IOException {
        this.isClosedToOlderVersions = identity != null && IdentityFile.isClosed(path.resolve(IDENTITY_FILE));
        this.path = path;
        this.lockChannel = lockChannel;
        this.lock = lock;
        this.directoryId = directoryId;
        this.identity = identity;
    }

    /** Whether a directory belongs to a cluster member. If its broker never joined, it has at most a lock file. */
    public static boolean isOfMember(Path path) {
        return Files.exists(path.resolve(IDENTITY_FILE));
    }

    /**
     * Locks the directory, creating it if necessary.
     *
     * @throws ConfigException if another process has locked it, it belongs to another broker, or it is unusable
     * @throws StorageException if its disk fails or is full
     */
    public static DataDirectory open(Path path, BrokerId broker) {
        FileChannel channel = null;
        try {
            OwnerOnly.createDirectories(path);
            channel = OwnerOnly.open(
                    path.resolve(LOCK_FILE),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE);
            FileLock lock = tryLock(channel);
            if (lock == null) {
                throw inUse(path, "stop that broker, or use a different --data-dir");
            }
            OwnerOnly.tighten(path.resolve(LOCK_FILE));
            Identity identity = IdentityFile.read(path.resolve(IDENTITY_FILE)).orElse(null);
            checkOwner(path, broker, identity);
            return new DataDirectory(path, channel, lock, directoryId(channel, identity), identity);
        } catch (IOException e) {
            closeQuietly(channel);
            throw DiskFault.orMistake(unusable(path, e), e);
        } catch (ConfigException e) {
            closeQuietly(channel);
            throw e;
        }
    }

    /**
     * Locks the directory of a stopped broker. Nothing is created or changed unless {@code toChange} is set.
     *
     * @param toChange whether to lock it exclusively; otherwise other readers are allowed, and the disk may be read-only
     * @throws ConfigException if a broker is running on it, another process is changing it, or it is not a broker's data directory
     */
    public static DataDirectory openStopped(Path path, boolean toChange) {
        FileChannel channel = null;
        try {
            Identity identity = IdentityFile.read(path.resolve(IDENTITY_FILE)).orElseThrow(() -> noneOfOurs(path));
            channel = openLock(path.resolve(LOCK_FILE), toChange);
            FileLock lock = channel == null ? null : tryLock(channel, !toChange);
            if (channel != null && lock == null) {
                throw inUse(path, "stop it first");
            }
            return new DataDirectory(path, channel, lock, identity.directory(), identity);
        } catch (IOException e) {
            closeQuietly(channel);
            throw DiskFault.orMistake(unusable(path, e), e);
        } catch (ConfigException e) {
            closeQuietly(channel);
            throw e;
        }
    }

    /** A copy of a data directory may lack the lock file, in which case no broker has ever run on it. */
    private static @Nullable FileChannel openLock(Path file, boolean toChange) throws IOException {
        if (toChange) {
            return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        }
        return Files.exists(file) ? FileChannel.open(file, StandardOpenOption.READ) : null;
    }

    private static ConfigException noneOfOurs(Path path) {
        Path absolute = path.toAbsolutePath().normalize();
        Path parent = absolute.getParent();
        if (!Files.isDirectory(path)) {
            return new ConfigException("directory " + absolute + " does not exist");
        }
        String hint = parent != null && Files.exists(parent.resolve(IDENTITY_FILE)) ? ", such as " + parent : "";
        return new ConfigException(absolute + " is not a broker data directory: it has no " + IDENTITY_FILE
                + "; specify the broker's data-dir" + hint);
    }

    private static String unusable(Path path, IOException failure) {
        String chown = failure instanceof AccessDeniedException && ThisHost.isContainer()
                ? FileErrors.userId()
                        .map(id -> ": for a mounted directory, run 'chown -R " + id + " DIRECTORY' on the host")
                        .orElse("")
                : "";
        return "cannot use data directory " + path.toAbsolutePath().normalize() + ": " + FileErrors.explain(failure)
                + chown;
    }

    private static ConfigException inUse(Path path, String advice) {
        return new ConfigException(
                "data directory " + path.toAbsolutePath().normalize() + " is in use by a running broker: " + advice);
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        return tryLock(channel, false);
    }

    private static @Nullable FileLock tryLock(FileChannel channel, boolean shared) throws IOException {
        try {
            return channel.tryLock(0, Long.MAX_VALUE, shared);
        } catch (OverlappingFileLockException e) {
            return null; // another broker in this process holds the lock
        }
    }

    private static void checkOwner(Path path, BrokerId broker, @Nullable Identity identity) {
        if (identity != null && !identity.broker().equals(broker)) {
            throw new ConfigException("data directory " + path.toAbsolutePath().normalize() + " belongs to broker '"
                    + identity.broker() + "', not '" + broker + "'. If the volumes were swapped, mount the one for '"
                    + broker
                    + "' here. Otherwise, use --id " + identity.broker()
                    + " or a different --data-dir");
        }
    }

    /**
     * The directory's ID is written to the lock file before any cluster is contacted, so that the cluster recognizes a broker that crashed
     * while joining.
     */
    private static UUID directoryId(FileChannel channel, @Nullable Identity identity) throws IOException {
        if (identity != null) {
            return identity.directory();
        }
        ByteBuffer text = ByteBuffer.allocate(UUID_LENGTH);
        channel.read(text, 0);
        try {
            return UUID.fromString(new String(text.array(), 0, text.position(), StandardCharsets.US_ASCII));
        } catch (IllegalArgumentException e) {
            UUID id = UUID.randomUUID(); // a new directory, or one whose creation was interrupted
            channel.write(ByteBuffer.wrap(id.toString().getBytes(StandardCharsets.US_ASCII)), 0);
            channel.force(true);
            return id;
        }
    }

    /** Identifies the directory, for as long as it exists. */
    public UUID directoryId() {
        return directoryId;
    }

    /** Removes the ID from the lock file, so that a directory that is emptied except for that hidden file gets a new one. */
    public void forgetId() {
        try {
            Objects.requireNonNull(lockChannel).truncate(0).force(true);
        } catch (IOException e) {
            throw DiskFault.orMistake("cannot write " + path.resolve(LOCK_FILE) + ": " + FileErrors.explain(e), e);
        }
    }

    /** The directory's owner; empty if it is new. */
    public Optional<Identity> identity() {
        return Optional.ofNullable(identity);
    }

    /** Stores the directory's owner, or updates its details. Durable on return. */
    public void store(Identity newIdentity) {
        if (!newIdentity.equals(identity)) {
            IdentityFile.write(path.resolve(IDENTITY_FILE), newIdentity, isClosedToOlderVersions);
            identity = newIdentity;
        }
    }

    /** Whether {@link #closeToOlderVersions} was ever called on this directory. */
    public boolean isClosedToOlderVersions() {
        return isClosedToOlderVersions;
    }

    /**
     * Makes every earlier release refuse this member's directory before it opens any data. Call it only once a rollback is impossible anyway.
     * Durable on return.
     */
    public void closeToOlderVersions() {
        if (!isClosedToOlderVersions) {
            IdentityFile.write(path.resolve(IDENTITY_FILE), Objects.requireNonNull(identity), true);
            isClosedToOlderVersions = true;
        }
    }

    /** The directory's path. */
    public Path path() {
        return path;
    }

    /**
     * The subdirectory that belongs to the storage plugin. Only its owner can access it, whatever files the plugin creates there; an
     * existing one that is open to others has its permissions tightened.
     */
    public Path storageFolder() {
        Identity known = identity;
        Path folder = path.resolve(known == null ? Identity.FIRST_FOLDER : known.storageFolder());
        try {
            OwnerOnly.createDirectories(folder);
            if (OwnerOnly.tighten(folder)) {
                LOG.log(
                        Level.WARNING,
                        "{0} was accessible to other users; its permissions have been restricted",
                        folder);
            }
            return folder;
        } catch (IOException e) {
            throw DiskFault.orMistake(unusable(path, e), e);
        }
    }

    @Override
    public void close() {
        try {
            if (lock != null) {
                lock.release();
            }
        } catch (IOException e) {
            // closing the channel releases the lock
        }
        closeQuietly(lockChannel);
    }

    private static void closeQuietly(@Nullable FileChannel channel) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            // nothing was written through it
        }
    }
}
