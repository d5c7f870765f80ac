package io.gokafka.storage.rocksdb.shared;

import io.gokafka.common.file.PortableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * File naming in the {@code log} directory. Each file has an {@code int} ID: appended files count up from 1, and moved files count down
 * from -1.
 */
record LogFolder(Path path) {
    private static final Pattern NAME = Pattern.compile("([0-9]{10})\\.(log|moved|frames)");

    static LogFolder in(Path storage) {
        return new LogFolder(storage.resolve("log"));
    }

    static boolean isMoved(int file) {
        return file < 0;
    }

    Path file(int file) {
        return named(Math.abs(file), isMoved(file) ? "moved" : "log");
    }

    Path frameList(int file) {
        return named(file, "frames");
    }

    private Path named(int number, String kind) {
        String digits = Integer.toString(number);
        return path.resolve("0".repeat(10 - digits.length()) + digits + "." + kind);
    }

    /** The files with frames. */
    NavigableSet<Integer> files() throws IOException {
        NavigableSet<Integer> files = numbers("log");
        numbers("moved").forEach(number -> files.add(-number));
        return files;
    }

    NavigableSet<Integer> frameLists() throws IOException {
        return numbers("frames");
    }

    private NavigableSet<Integer> numbers(String kind) throws IOException {
        NavigableSet<Integer> numbers = new TreeSet<>();
        for (Path file : Disk.list(path)) {
            Matcher name = NAME.matcher(file.getFileName().toString());
            if (name.matches() && name.group(2).equals(kind) && Long.parseLong(name.group(1)) <= Integer.MAX_VALUE) {
                numbers.add(Integer.parseInt(name.group(1)));
            }
        }
        return numbers;
    }

    /** The name under which a partly unreadable file is preserved instead of being deleted. */
    Path kept(int file) {
        return file(file).resolveSibling(file(file).getFileName() + "~damaged");
    }

    /** Durably marks a file for preservation by creating an empty file at {@link #kept}. */
    void keepWhenDeleted(int file) throws IOException {
        Disk.create(kept(file)).close();
        sync();
    }

    /** Nothing happens when the file is missing. */
    void delete(int file, Trash trash) throws IOException {
        if (Disk.sizeOf(kept(file)) >= 0 && Disk.sizeOf(file(file)) >= 0) {
            Files.move(file(file), kept(file), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } else {
            trash.add(file(file));
        }
    }

    void deleteTemporaryFiles() throws IOException {
        for (Path file : Disk.list(path)) {
            if (file.toString().endsWith(Disk.TEMPORARY) && !Trash.holds(file)) {
                Files.delete(file);
            }
        }
    }

    void sync() throws IOException {
        Disk.syncDirectory(path);
    }

    long freeBytes() throws IOException {
        return PortableFiles.usableSpace(path);
    }

    /** Formats a place for an error message. */
    String describe(long place) {
        return "byte " + Place.position(place) + " of " + file(Place.file(place));
    }
}
