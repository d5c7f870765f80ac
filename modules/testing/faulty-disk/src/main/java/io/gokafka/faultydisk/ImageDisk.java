package io.gokafka.faultydisk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A disk as a container sees it: folders that were there from the beginning came with its image, and are not renamed, as by overlayfs. Syncs take no
 * time.
 */
final class ImageDisk implements Disk {
    private final Disk disk = new UnsyncedDisk();
    private final Set<Path> ofImage;

    /** With all folders that are in one now. */
    ImageDisk(Path root) throws IOException {
        try (Stream<Path> tree = Files.walk(root.toRealPath())) {
            ofImage = tree.filter(Files::isDirectory).collect(Collectors.toSet());
        }
    }

    @Override
    public OpenFile file(Path path, FileChannel channel) throws IOException {
        return disk.file(path, channel);
    }

    @Override
    public void checkReadable(OpenFile file) throws IOException {
        disk.checkReadable(file);
    }

    @Override
    public int write(OpenFile file, ByteBuffer source, long position) throws IOException {
        return disk.write(file, source, position);
    }

    @Override
    public void truncate(OpenFile file, long size) throws IOException {
        disk.truncate(file, size);
    }

    @Override
    public void force(OpenFile file, boolean metaData) throws IOException {
        disk.force(file, metaData);
    }

    @Override
    public void create(Path path, Creation creation) throws IOException {
        disk.create(path, creation);
    }

    @Override
    public void delete(Path path) throws IOException {
        disk.delete(path);
    }

    @Override
    public void rename(Path from, Path to, CopyOption... options) throws IOException {
        if (ofImage.contains(from) && Files.isDirectory(from)) {
            throw new AtomicMoveNotSupportedException(from.toString(), to.toString(), "Invalid cross-device link");
        }
        disk.rename(from, to, options);
    }
}
