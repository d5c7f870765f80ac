package io.gokafka.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.kit.process.Image;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the launcher tells Java, which is another program here. */
class LauncherOptionsIT {
    private static final String UNLIMITED = "-Xmx512m -XX:MaxDirectMemorySize=256m -XX:ArchiveRelocationMode=0";

    @TempDir
    private Path home;

    /** They take 80 ms of a young broker's first request, which doubles the gap when it takes its leadership back. */
    @Test
    void nettysEventsForTheFlightRecorderAreOff() throws Exception {
        Image image = withJavaThatTellsItsArguments();
        for (String command : new String[] {"server", "topics"}) {
            String arguments = image.run(home, Map.of(), command).out();
            assertTrue(arguments.contains(" -Dio.netty.jfr.enabled=false "), arguments);
        }
    }

    /** On macOS, the JVM would warn at each start. */
    @Test
    void theNativeHeapIsTrimmedOnlyOnLinux() throws Exception {
        Image image = withJavaThatTellsItsArguments();
        assertTrue(image.run(home, Map.of(), "server").out().contains("TrimNativeHeapInterval"));

        Files.delete(home.resolve("proc/meminfo"));
        assertFalse(image.run(home, Map.of(), "server").out().contains("TrimNativeHeapInterval"));
    }

    @Test
    void withoutAMemoryLimitTheHeapIsFixed() throws Exception {
        Image image = withJavaThatTellsItsArguments();
        assertEquals(UNLIMITED, memoryOptions(image, Map.of()));

        write("proc/self/cgroup", "4:memory:/a\n0::/a");
        write("sys/fs/cgroup/a/memory.max", "max");
        write("sys/fs/cgroup/memory/a/memory.limit_in_bytes", "9223372036854771712");
        write("sys/fs/cgroup/memory.max", Long.toString(64L << 30)); // more than the machine has
        assertEquals(UNLIMITED, memoryOptions(image, Map.of()));
        assertEquals(UNLIMITED.replace("512m", "2g"), memoryOptions(image, Map.of("GOKAFKA_HEAP", "2g")));
    }

    @Test
    void theHeapAndTheBudgetsFollowTheLowestLimitOfTheCgroupAndItsParents() throws Exception {
        Image image = withJavaThatTellsItsArguments();
        write("proc/self/cgroup", "0::/pod/container");
        write("sys/fs/cgroup/pod/container/memory.max", Long.toString(4L << 30));
        assertEquals(
                "-Xmx1280m -XX:MaxDirectMemorySize=256m -XX:ArchiveRelocationMode=0 -Dgokafka.memory.mib=4096",
                memoryOptions(image, Map.of()));

        write("sys/fs/cgroup/pod/memory.max", Long.toString(256 << 20));
        assertEquals(
                "-Xmx96m -XX:MaxDirectMemorySize=78m -Dgokafka.default.storage.rocksdb.write-buffers=12MiB"
                        + " -Dgokafka.default.storage.rocksdb.memory=24MiB -XX:ArchiveRelocationMode=0 -Dgokafka.memory.mib=256",
                memoryOptions(image, Map.of()));
        assertEquals(
                "-Xmx128m -XX:MaxDirectMemorySize=256m -XX:ArchiveRelocationMode=0 -Dgokafka.memory.mib=256",
                memoryOptions(image, Map.of("GOKAFKA_HEAP", "128m")));
        assertEquals(UNLIMITED + " -Dgokafka.memory.mib=1024", memoryOptions(image, Map.of("GOKAFKA_MEMORY", "1g")));
    }

    /** Docker with cgroups v1 shows the host's path, and mounts the container's cgroup at the root. */
    @Test
    void theLimitOfCgroupsV1IsFoundAtTheRoot() throws Exception {
        Image image = withJavaThatTellsItsArguments();
        write("proc/self/cgroup", "5:cpu,cpuacct:/docker/1f\n4:memory:/docker/1f");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", Long.toString(512 << 20));

        String options = memoryOptions(image, Map.of());
        assertTrue(options.startsWith("-Xmx256m -XX:MaxDirectMemorySize=128m "), options);
    }

    @Test
    void aMemoryLimitWithoutAUnitIsRefused() throws Exception {
        var result = withJavaThatTellsItsArguments().run(home, Map.of("GOKAFKA_MEMORY", "512"), "server");

        assertEquals(2, result.exit());
        assertTrue(result.err().contains("such as 768m or 2g"), result.err());
    }

    private String memoryOptions(Image image, Map<String, String> environment) throws Exception {
        return Stream.of(image.run(home, environment, "server").out().split(" ", -1))
                .filter(option -> option.matches(
                        "-Xmx.*|-XX:(MaxDirect|TieredStop|ArchiveRelocation).*|-Dgokafka\\.(default|memory)\\..*"))
                .collect(Collectors.joining(" "));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        Files.writeString(home.resolve(file), text + "\n");
    }

    /** The launcher reads the system's files below {@link #home}, on a machine with 32 GiB. */
    private Image withJavaThatTellsItsArguments() throws IOException {
        Path bin = Files.createDirectory(home.resolve("bin"));
        Path launcher = bin.resolve("gokafka");
        Files.writeString(
                launcher,
                Files.readString(Image.home().resolve("bin/gokafka"))
                        .replace("/proc/", home + "/proc/")
                        .replace("/sys/fs/", home + "/sys/fs/"));
        assertTrue(launcher.toFile().setExecutable(true));
        write("proc/meminfo", "MemTotal:       33554432 kB");
        Path java = Files.writeString(bin.resolve("java"), "#!/bin/sh\necho \"$@\"\n");
        assertTrue(java.toFile().setExecutable(true));
        return Image.startedBy(launcher);
    }
}
