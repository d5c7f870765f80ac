package io.gokafka.broker.offline;

import io.gokafka.api.storage.StorageException;
import io.gokafka.common.file.PortableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Utilities to measure, create and delete directories. */
public final class Folders {
    private static final String DAMAGED = "~damaged";

    private Folders() {}

    /**
     * Where a storage directory is quarantined if it is corrupt as a whole. The directory may be a symbolic link to another disk, in which
     * case the result is next to the link's target.
     *
     * @throws IOException if the directory does not exist
     */
    public static Path asideOf(Path folder) throws IOException {
        Path real = folder.toRealPath();
        return real.resolveSibling(real.getFileName() + DAMAGED);
    }

    /**
     * Lists the storages that were quarantined as a whole. This covers the current storage directory as well as those from before a
     * conversion, whose original directories may be gone.
     *
     * @param directory a data directory
     */
    public static List<Path> setAside(Path directory) throws IOException {
        Set<Path> places = new TreeSet<>();
        try (Stream<Path> all = Files.list(directory.toRealPath())) {
            for (Path path : all.toList()) {
                String name = path.getFileName().toString();
                if (isStorageFolder(name) && Files.isDirectory(path)) {
                    places.add(asideOf(path));
                } else if (name.endsWith(DAMAGED)
                        && isStorageFolder(name.substring(0, name.length() - DAMAGED.length()))) {
                    places.add(path);
                }
            }
        }
        return places.stream().filter(Files::isDirectory).toList();
    }

    private static boolean isStorageFolder(String name) {
        return StorageFolder.parse(name).isPresent();
    }

    /** The total size in bytes of all files under a directory, or 0 if it does not exist. */
    public static long size(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return 0;
        }
        long size = 0;
        try (Stream<Path> tree = Files.walk(folder.toRealPath())) { // walk does not follow links
            for (Path file : tree.filter(Files::isRegularFile).toList()) {
                size += Files.size(file);
            }
        }
        return size;
    }

    /** Checks that there is room for a copy, part of which may already exist. The source may be a symbolic link to another disk. */
    static void checkSpace(Path source, Path target) throws IOException {
        Path parent = Objects.requireNonNull(target.toAbsolutePath().normalize().getParent());
        long needed = size(source) - size(target);
        long free = PortableFiles.usableSpace(parent);
        if (needed > free) {
            throw new StorageException("not enough disk space in " + parent + ": the copy needs about " + needed
                    + " more bytes, but only " + free + " are free");
        }
    }

    /** Creates a directory with owner-only permissions if it is missing, and fsyncs its parent. */
    static void create(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectory(folder);
            if (Files.getFileStore(folder).supportsFileAttributeView("posix")) {
                Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
            }
        }
        PortableFiles.syncDirectory(
                Objects.requireNonNull(folder.toAbsolutePath().getParent()));
    }

    /** Deletes a directory recursively. For a symbolic link, deletes both the link and its target. */
    public static void delete(Path folder) throws IOException {
        try (Stream<Path> tree = Files.walk(folder.toRealPath())) {
            for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
        if (Files.isSymbolicLink(folder)) {
            Files.delete(folder);
        }
    }
}
