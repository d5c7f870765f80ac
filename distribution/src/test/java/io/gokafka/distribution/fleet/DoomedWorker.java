package io.gokafka.distribution.fleet;

import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import io.gokafka.kit.process.Image;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A {@code gokafka queues work} process that takes jobs of {@link FleetQueue#SLOW}, and never finishes them. */
final class DoomedWorker implements AutoCloseable {
    private static final int JOBS = 2;

    private final Path taken;
    private final Path output;
    private final Process process;

    DoomedWorker(TestCluster cluster, Path directory) throws IOException {
        taken = Files.createFile(directory.resolve("taken-jobs"));
        output = directory.resolve("worker.log");
        Map<String, String> environment = new HashMap<>(BrokerNode.ENVIRONMENT);
        environment.put("GOKAFKA_BOOTSTRAP_SERVER", cluster.bootstrap());
        String[] args = {
            "queues",
            "work",
            FleetQueue.SLOW.id,
            "--concurrency",
            String.valueOf(JOBS),
            "--",
            "sh",
            "-c",
            "cat >> taken-jobs; exec sleep 3600"
        };
        process = Image.built()
                .builder(directory, environment, args)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    /** Waits until the worker is busy, and kills it with SIGKILL. */
    void killWhenBusy(RunLog log, Duration timeout) throws IOException {
        Await.until("the doomed worker is busy", timeout, () -> {
            if (!process.isAlive()) {
                throw new AssertionError("the worker has ended: " + Files.readString(output));
            }
            return Files.readAllLines(taken).size() >= JOBS;
        });
        long start = System.nanoTime();
        Files.readAllLines(taken).forEach(line -> log.killed(Task.parse(line), start));
        close();
    }

    @Override
    public void close() {
        List<ProcessHandle> commands = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        commands.forEach(ProcessHandle::destroyForcibly);
    }
}
