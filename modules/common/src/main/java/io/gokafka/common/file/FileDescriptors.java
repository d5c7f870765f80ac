package io.gokafka.common.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * Divides up the process's limit on open files and connections, so that no heavy user starves the others.
 *
 * <p>Thread-safe.
 */
public final class FileDescriptors {
    private static final System.Logger LOG = System.getLogger(FileDescriptors.class.getName());
    private static final Path LIMITS = Path.of("/proc/self/limits");
    private static final String NAME = "Max open files";

    /** Reserved for the program's own files and its connections to other brokers. */
    private static final long RESERVED = 1024;

    /** The default maximum that a storage plugin keeps open. */
    private static final int STORAGE = 8192;

    /** The minimum that RocksDB needs. */
    private static final int MIN_FOR_STORAGE = 32;

    private FileDescriptors() {}

    /** The current limit; empty if there is none, as on Windows. */
    public static OptionalLong limit() {
        try {
            return limit(Files.readAllLines(LIMITS));
        } catch (IOException notLinux) {
            return limitOfJvm();
        }
    }

    /** Slower than reading Linux's file. Uses reflection because a client's runtime may lack the {@code jdk.management} module. */
    static OptionalLong limitOfJvm() {
        try {
            Class<?> unix = Class.forName("com.sun.management.UnixOperatingSystemMXBean");
            Object system = Class.forName("java.lang.management.ManagementFactory")
                    .getMethod("getOperatingSystemMXBean")
                    .invoke(null);
            long limit = unix.isInstance(system)
                    ? (Long) unix.getMethod("getMaxFileDescriptorCount").invoke(system)
                    : 0;
            return limit > 0 ? OptionalLong.of(limit) : OptionalLong.empty();
        } catch (ReflectiveOperationException _) {
            return OptionalLong.empty();
        }
    }

    /**
     * Parses the limit from Linux's table.
     *
     * @param limits its lines, each with a name, the soft limit and the hard limit
     */
    public static OptionalLong limit(List<String> limits) {
        return limits.stream()
                .filter(line -> line.startsWith(NAME))
                .map(line -> line.substring(NAME.length()).strip().split(" +")[0])
                .filter(soft -> soft.matches("\\d{1,18}")) // otherwise it is unlimited
                .mapToLong(Long::parseLong)
                .findFirst();
    }

    /**
     * The requested number of files, capped at a fraction of the limit.
     *
     * @param wanted 1 or more
     * @param parts the fraction's denominator, such as 8 for an eighth; 1 or more
     * @param minimum the lowest that the cap may be; 1 or more
     */
    public static int share(int wanted, int parts, int minimum) {
        return share(limit(), wanted, parts, minimum);
    }

    /** Like {@link #share(int, int, int)}, with a given limit. */
    static int share(OptionalLong limit, int wanted, int parts, int minimum) {
        return limit.isEmpty() ? wanted : (int) Math.min(wanted, Math.max(minimum, limit.getAsLong() / parts));
    }

    /**
     * The number of files that a storage plugin may keep open: the requested number, capped at a quarter of the limit.
     *
     * @param wanted 1 or more
     */
    public static int forStorage(int wanted) {
        return forStorage(limit(), wanted);
    }

    static int forStorage(OptionalLong limit, int wanted) {
        return share(limit, wanted, 4, MIN_FOR_STORAGE);
    }

    /**
     * The requested number of client connections, capped at the room that the logs leave. Logs a message if the cap applies.
     *
     * @param setting the name of the setting that requests them
     * @param wanted 1 or more
     * @param quarters how many quarters of the room this kind of connection may use, 1 to 4
     */
    public static int connections(String setting, int wanted, int quarters) {
        OptionalLong limit = limit();
        int room = limit.isEmpty() ? wanted : room(limit.getAsLong(), quarters);
        if (wanted <= room) {
            return wanted;
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "{0} was lowered from {2} to {1} because the process can open only {3} files; raise that limit (ulimit -n, or LimitNOFILE in systemd) or lower the setting",
                setting,
                Integer.toString(room),
                Integer.toString(wanted),
                Long.toString(limit.getAsLong()));
        return room;
    }

    /** The number of connections that fit under a limit. */
    static int room(long limit, int quarters) {
        long left = limit - Math.min(RESERVED + forStorage(OptionalLong.of(limit), STORAGE), limit / 2);
        return Math.clamp(left / 4 * quarters, 1, Integer.MAX_VALUE);
    }

    /**
     * Opens the files that contain a plugin's classes, which would otherwise be opened on demand. If a class fails to load for lack of a
     * file descriptor, the JVM never retries it, and the plugin is unusable until the broker restarts.
     */
    public static void openClassesOf(Class<?> plugin) {
        ClassLoader classes = plugin.getClassLoader();
        if (classes.getResource("META-INF/of-no-module") != null) { // the lookup searches all of them
            LOG.log(System.Logger.Level.DEBUG, "Found an unexpected resource");
        }
    }
}
