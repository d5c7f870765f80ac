package io.gokafka.benchmarks.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** What Linux has written to a block device since the machine's start, for all processes. */
record DiskCounters(long writes, long bytes) {
    // Columns of the file "stat", from the kernel's Documentation/block/stat.rst.
    private static final int WRITES = 4;
    private static final int SECTORS = 6;
    private static final int SECTOR_BYTES = 512;

    /**
     * Syncs the folder's file system first, so that the writes of a broker that never syncs count too.
     *
     * @return empty when the folder is on no block device, as on tmpfs
     */
    static Optional<DiskCounters> of(Path folder) throws IOException, InterruptedException {
        Path stat = Path.of("/sys/dev/block", deviceName((Long) Files.getAttribute(folder, "unix:dev")), "stat");
        if (!Files.exists(stat)) {
            return Optional.empty();
        }
        if (new ProcessBuilder("sync", "-f", folder.toString()).start().waitFor() != 0) {
            throw new IOException("'sync -f " + folder + "' failed");
        }
        String[] columns = Files.readString(stat).strip().split("\\s+");
        return Optional.of(
                new DiskCounters(Long.parseLong(columns[WRITES]), Long.parseLong(columns[SECTORS]) * SECTOR_BYTES));
    }

    /** The major and the minor number; see makedev(3). */
    private static String deviceName(long device) {
        return (device >> 8 & 0xfff) + ":" + ((device & 0xff) | (device >> 12 & 0xffffff00L));
    }

    DiskCounters minus(DiskCounters earlier) {
        return new DiskCounters(writes - earlier.writes, bytes - earlier.bytes);
    }
}
