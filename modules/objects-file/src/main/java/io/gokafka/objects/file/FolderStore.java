package io.gokafka.objects.file;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.common.file.PortableFiles;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * An object store in a directory. Each object is written under a temporary name, synced, and then published under its key. The root
 * directory is never created, because its absence may mean a missing mount. Safe for concurrent use by threads and processes.
 */
final class FolderStore implements ObjectStore {
    /** Keys never contain a dot. */
    private static final String INCOMING = ".incoming";

    private static final Pattern KEY = Pattern.compile("[\\w-]+(/[\\w-]+)*/?");
    private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

    /** The JDK copies each read and write through a native buffer of the same size. */
    private static final int IO_BYTES = 256 << 10;

    private static final int PUBLISH_ATTEMPTS = 10;

    /** These failures persist until an operator acts. Java exposes them only through the OS error text. */
    private static final Pattern LASTING = Pattern.compile("No space left|quota exceeded|Not a directory");

    private final Path root;
    private final AtomicBoolean isTidied = new AtomicBoolean();

    FolderStore(Path root) {
        this.root = root;
    }

    private interface Publication {
        void publish(Path temporary, Path target) throws IOException;
    }

    @Override
    public void put(String key, ByteBuffer content) {
        write(key, content, PortableFiles::rename);
    }

    @Override
    public boolean putIfAbsent(String key, ByteBuffer content) {
        write(key, content, FolderStore::publishIfAbsent);
        return read(key, 0, content.remaining() + 1).filter(content::equals).isPresent();
    }

    /** A hard link never replaces a file. File systems without hard links get a move, which checks first. */
    private static void publishIfAbsent(Path temporary, Path target) throws IOException {
        try {
            try {
                Files.createLink(target, temporary);
            } catch (UnsupportedOperationException | FileSystemException _) {
                Files.move(temporary, target);
            }
        } catch (FileAlreadyExistsException _) {
            // The caller compares the contents.
        }
    }

    private void write(String key, ByteBuffer content, Publication publication) {
        Path target = pathOf(key);
        try {
            Path incoming = createFolder(root.resolve(INCOMING));
            removeAbandoned(incoming);
            Path temporary = Files.createTempFile(incoming, "", "");
            try {
                writeAndSync(temporary, content.slice());
                syncUpToRoot(publishInFolder(temporary, target, publication));
            } finally {
                Files.deleteIfExists(temporary);
            }
        } catch (IOException e) {
            throw failure("write", target, e);
        }
    }

    /** Returns the object's directory, which a concurrent deletion may remove while it is empty. */
    private Path publishInFolder(Path temporary, Path target, Publication publication) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                Path folder = createFolder(Objects.requireNonNull(target.getParent()));
                publication.publish(temporary, target);
                return folder;
            } catch (NoSuchFileException | FileAlreadyExistsException e) {
                if (attempt == PUBLISH_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private static void writeAndSync(Path file, ByteBuffer content) throws IOException {
        try (FileChannel channel = FileChannel.open(file, WRITE)) {
            for (int at = 0; at < content.limit(); ) {
                at += channel.write(content.slice(at, Math.min(IO_BYTES, content.limit() - at)));
            }
            channel.force(true);
        }
    }

    private Path createFolder(Path folder) throws IOException {
        requireRoot();
        return Files.createDirectories(folder);
    }

    /** Another thread may have created a directory without having synced its name yet. */
    private void syncUpToRoot(Path folder) throws IOException {
        for (Path each = folder; each != null && each.startsWith(root); each = each.getParent()) {
            PortableFiles.syncDirectory(each);
        }
    }

    /** A killed broker leaves its temporary files behind. */
    private void removeAbandoned(Path incoming) throws IOException {
        if (isTidied.getAndSet(true)) {
            return;
        }
        Instant limit = Files.getLastModifiedTime(incoming).toInstant().minus(ABANDONED_AFTER);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(incoming)) {
            for (Path file : files) {
                try {
                    if (Files.getLastModifiedTime(file).toInstant().isBefore(limit)) {
                        Files.delete(file);
                    }
                } catch (NoSuchFileException _) {
                    // Its writer has finished.
                }
            }
        }
    }

    @Override
    public Optional<ByteBuffer> read(String key, long position, int maxBytes) {
        Path file = pathOf(key);
        try (FileChannel channel = FileChannel.open(file, READ)) {
            ByteBuffer bytes = ByteBuffer.allocate(Math.clamp(channel.size() - position, 0, maxBytes));
            for (int at = 0; at < bytes.limit(); ) {
                int read = channel.read(bytes.slice(at, Math.min(IO_BYTES, bytes.limit() - at)), position + at);
                if (read < 0) {
                    throw new EOFException("the file was truncated");
                }
                at += read;
            }
            return Optional.of(bytes);
        } catch (NoSuchFileException e) {
            requireRoot();
            return Optional.empty();
        } catch (IOException e) {
            throw failure("read", file, e);
        }
    }

    @Override
    public void list(String prefix, Consumer<Listed> each) {
        Path folder = pathOf(prefix);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                visit(file, prefix + file.getFileName(), each);
            }
        } catch (NoSuchFileException e) {
            requireRoot();
        } catch (IOException e) {
            throw failure("list", folder, e);
        } catch (DirectoryIteratorException e) {
            throw failure("list", folder, Objects.requireNonNull(e.getCause()));
        }
    }

    private void visit(Path file, String key, Consumer<Listed> each) throws IOException {
        if (!KEY.matcher(key).matches()) {
            return;
        }
        try {
            BasicFileAttributes attributes =
                    Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (attributes.isDirectory()) {
                list(key + "/", each);
            } else {
                each.accept(new Listed(key, attributes.size()));
            }
        } catch (NoSuchFileException _) {
            // Deleted in the meantime.
        }
    }

    @Override
    public void delete(String key) {
        Path file = pathOf(key);
        try {
            requireRoot();
            if (Files.deleteIfExists(file)) {
                Path folder = Objects.requireNonNull(file.getParent());
                syncDeletion(folder);
                removeEmptyFolders(folder);
            }
        } catch (IOException e) {
            throw failure("delete", file, e);
        }
    }

    /** Another deletion may have removed the directory, in which case syncing its parent covers both deletions. */
    private void syncDeletion(Path folder) throws IOException {
        try {
            syncUpToRoot(folder);
        } catch (NoSuchFileException e) {
            if (folder.equals(root)) {
                throw e;
            }
            syncDeletion(Objects.requireNonNull(folder.getParent()));
        }
    }

    /**
     * Otherwise every deleted topic would leave directories that each listing visits. Symlinks and the few top-level directories are kept.
     */
    private void removeEmptyFolders(Path lowest) {
        Path folder = lowest;
        try {
            while (folder.getNameCount() > root.getNameCount() + 1
                    && Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
                Files.delete(folder);
                folder = Objects.requireNonNull(folder.getParent());
            }
        } catch (IOException _) {
            // The directory has other objects, or another deletion removed it.
        }
    }

    private Path pathOf(String key) {
        if (!KEY.matcher(key).matches()) {
            throw new IllegalArgumentException("'" + key + "' is not a valid object key");
        }
        return root.resolve(key);
    }

    private void requireRoot() {
        if (!Files.isDirectory(root)) {
            throw ObjectStoreException.refused(
                    "directory " + root + " does not exist: create or mount it on every broker");
        }
    }

    private static ObjectStoreException failure(String verb, Path path, IOException cause) {
        String what = "cannot " + verb + " " + path + ": ";
        if (cause instanceof AccessDeniedException) {
            return ObjectStoreException.refused(
                    what
                            + "permission denied. Run all brokers as the same user, and make that user the owner of the directory");
        }
        String message = what + cause.getMessage() + ". Check that the directory is mounted and has free space";
        return cause instanceof FileAlreadyExistsException
                        || LASTING.matcher(message).find()
                ? ObjectStoreException.refused(message)
                : ObjectStoreException.unavailable(message);
    }

    @Override
    public void close() {}
}
