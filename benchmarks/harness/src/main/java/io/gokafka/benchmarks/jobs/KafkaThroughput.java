package io.gokafka.benchmarks.jobs;

import io.gokafka.benchmarks.compare.QueueLoad;
import io.gokafka.benchmarks.peer.CpuTime;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** Kafka's share consumers, with their default settings and no work to do, drain a backlog of an unordered queue. */
final class KafkaThroughput implements Duel.Contender, AutoCloseable {
    private final String title;
    private final Cluster cluster;
    private final QueueLoad load;
    private final Backlog backlog;

    KafkaThroughput(String title, Cluster cluster, int workers) throws IOException, InterruptedException {
        this.title = title;
        this.cluster = cluster;
        String queue = cluster.createQueue("backlog");
        this.load = new QueueLoad(cluster.peer().client(), queue, queue, workers);
        this.backlog = new Backlog(cluster::cpu, 40_000);
    }

    @Override
    public String title() {
        return title;
    }

    /** Producing the backlog takes the other half of the time. */
    @Override
    public Map<String, Double> run(Duration time) throws IOException, InterruptedException {
        int jobs = backlog.size(time) / 2;
        load.fill(jobs);
        CpuTime before = cluster.cpu();
        Duration took = load.drain();
        return backlog.figures(jobs, took, cluster.cpu().minus(before));
    }

    @Override
    public void close() {
        load.close();
    }
}
