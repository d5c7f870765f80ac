package io.gokafka.broker.feature.management.metrics;

import io.gokafka.broker.http.Exposition;
import io.gokafka.common.file.FileDescriptors;
import java.io.File;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Process and JVM metrics, with the names that Prometheus's own clients use. */
final class ProcessMetrics {
    private ProcessMetrics() {}

    static void writeTo(Exposition out) {
        ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .ifPresent(cpu -> out.counter("process_cpu_seconds_total", "Total CPU time used by the process.")
                        .add(cpu.toMillis() / 1e3));
        out.gauge("process_start_time_seconds", "Start time of the process since the Unix epoch.")
                .add(ManagementFactory.getRuntimeMXBean().getStartTime() / 1000);
        residentBytes()
                .ifPresent(bytes -> out.gauge(
                                "process_resident_memory_bytes", "Resident memory size, excluding the page cache.")
                        .add(bytes));
        Optional.ofNullable(new File("/proc/self/fd").list())
                .ifPresent(open -> out.gauge("process_open_fds", "Number of open file descriptors.")
                        .add(open.length));
        FileDescriptors.limit()
                .ifPresent(max -> out.gauge("process_max_fds", "Maximum number of open file descriptors.")
                        .add(max));
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        out.gauge("jvm_memory_used_bytes", "Memory used by the JVM.")
                .add(memory.getHeapMemoryUsage().getUsed(), "area", "heap");
        out.add(memory.getNonHeapMemoryUsage().getUsed(), "area", "nonheap");
        out.gauge("jvm_memory_max_bytes", "Maximum JVM heap size; see GOKAFKA_HEAP.")
                .add(memory.getHeapMemoryUsage().getMax(), "area", "heap");
        out.gauge("jvm_buffer_pool_used_bytes", "Memory used by off-heap buffers.");
        ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)
                .forEach(pool -> out.add(pool.getMemoryUsed(), "pool", pool.getName()));
        out.counter("gokafka_gc_seconds_total", "Time spent in garbage collection.")
                .add(ManagementFactory.getGarbageCollectorMXBeans().stream()
                                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                                .sum()
                        / 1e3);
    }

    private static OptionalLong residentBytes() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/self/status"))) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                    .findFirst();
        } catch (IOException _) {
            return OptionalLong.empty(); // not Linux
        }
    }
}
