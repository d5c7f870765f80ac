package io.gokafka.benchmarks.jobs;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** HTTP workers drain a backlog, one job per request. */
final class HttpThroughput implements Duel.Contender {
    /** Lets the last jobs be accepted before their workers disconnect. */
    private static final Duration LAST_SETTLEMENTS = Duration.ofMillis(300);

    private final Cluster cluster;
    private final String queue;
    private final int workers;
    private final Backlog backlog;

    HttpThroughput(Cluster cluster, int workers) throws IOException, InterruptedException {
        this.cluster = cluster;
        this.queue = cluster.createQueue("backlog");
        this.workers = workers;
        this.backlog = new Backlog(cluster::cpu, 500);
    }

    @Override
    public String title() {
        return "gokafka over HTTP";
    }

    @Override
    public Map<String, Double> run(Duration time) throws IOException, InterruptedException {
        int jobs = backlog.size(time);
        try (Crew crew = new Crew()) {
            try (Feed feed = new Feed(cluster, queue, Duration.ofMillis(5), crew)) {
                for (int i = 0; i < jobs; i++) {
                    feed.send(0);
                }
                feed.flush();
            }
            for (int i = 0; i < workers; i++) {
                HttpConnection connection = cluster.connect(i);
                crew.start(Thread.ofVirtual(), () -> HttpWorker.work(connection, queue, crew, _ -> {}));
            }
            Map<String, Double> figures = backlog.drain(crew, jobs);
            Thread.sleep(LAST_SETTLEMENTS);
            crew.check();
            return figures;
        }
    }
}
