package io.gokafka.benchmarks.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.benchmarks.peer.CpuTime;
import io.gokafka.benchmarks.peer.Node;
import io.gokafka.benchmarks.report.Results;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What HTTP workers cost the cluster while they wait at an empty queue, each repeating its request after the default 20 seconds. */
record IdleWorkers(Cluster cluster, int workers) {
    private static final Pattern LIVE_BYTES = Pattern.compile("Total +\\d+ +(\\d+)");
    private static final double MIB = 1 << 20;

    /** A table in Markdown. With the default run time, the workers are measured for two of their waits. */
    String table(Duel duel) throws IOException, InterruptedException {
        duel.warmUp(new HttpThroughput(cluster, 64));
        String queue = cluster.createQueue("empty");
        Thread.sleep(duel.time());
        Map<String, Double> without = measure(duel.time().multipliedBy(4));
        try (Crew crew = new Crew()) {
            for (int i = 0; i < workers; i++) {
                HttpConnection connection = cluster.connect(i);
                crew.start(Thread.ofVirtual(), () -> HttpWorker.work(connection, queue, crew, _ -> {}));
                Thread.sleep(duel.time().multipliedBy(4).dividedBy(workers)); // real workers are not in step
            }
            Map<String, Double> with = measure(duel.time().multipliedBy(8));
            crew.check();
            List<String> columns = List.of("no workers", workers + " idle workers", "difference");
            Results results = new Results(columns, List.of());
            without.forEach((what, before) -> {
                double after = with.getOrDefault(what, Double.NaN);
                results.add(what, columns.get(0), before);
                results.add(what, columns.get(1), after);
                results.add(what, columns.get(2), after - before);
            });
            return results.table("");
        }
    }

    private Map<String, Double> measure(Duration time) throws IOException, InterruptedException {
        CpuTime before = cluster.cpu();
        Thread.sleep(time);
        CpuTime cpu = cluster.cpu().minus(before);
        long live = 0;
        long resident = 0;
        for (Node node : cluster.peer().nodes()) {
            resident += node.residentBytes();
            live += liveHeap(node);
        }
        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put("CPU time of all brokers, % of a core", 100.0 * cpu.total().toMillis() / time.toMillis());
        figures.put(
                "of that for compiling, % of a core", 100.0 * cpu.compiling().toMillis() / time.toMillis());
        figures.put("live heap of all brokers, MiB", live / MIB);
        figures.put("resident memory of all brokers, MiB", resident / MIB);
        return figures;
    }

    /** The histogram follows a full collection, and includes the stacks of virtual threads. */
    private long liveHeap(Node node) throws IOException, InterruptedException {
        Process jcmd = new ProcessBuilder(
                        cluster.image().resolve("bin/jcmd").toString(), Long.toString(node.pid()), "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        String output = new String(jcmd.getInputStream().readAllBytes(), UTF_8);
        Matcher total = LIVE_BYTES.matcher(output);
        if (jcmd.waitFor() != 0 || !total.find()) {
            throw new IOException("cannot measure the heap of broker " + node.id() + ": " + output);
        }
        return Long.parseLong(total.group(1));
    }
}
