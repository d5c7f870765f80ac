package io.gokafka.benchmarks.peer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * What a process has read and written, from {@code /proc/PID/io}. Linux only.
 *
 * @param reads system calls that read, also from sockets and from the page cache
 * @param readBytes from the disk, with the system's read-ahead
 * @param writtenBytes to the disk
 */
public record IoCounters(long reads, long readBytes, long writtenBytes) {
    static IoCounters of(long pid) throws IOException {
        Properties fields = new Properties();
        try (var text = Files.newBufferedReader(Path.of("/proc", Long.toString(pid), "io"))) {
            fields.load(text);
        }
        return new IoCounters(
                Long.parseLong(fields.getProperty("syscr")),
                Long.parseLong(fields.getProperty("read_bytes")),
                Long.parseLong(fields.getProperty("write_bytes")));
    }

    public IoCounters minus(IoCounters earlier) {
        return new IoCounters(
                reads - earlier.reads, readBytes - earlier.readBytes, writtenBytes - earlier.writtenBytes);
    }
}
