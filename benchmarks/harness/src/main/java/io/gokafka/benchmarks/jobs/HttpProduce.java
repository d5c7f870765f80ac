package io.gokafka.benchmarks.jobs;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Clients produce one job per HTTP request, with a new idempotency key each or without any. */
final class HttpProduce implements Duel.Contender {
    private final Cluster cluster;
    private final String path;
    private final int clients;
    private final boolean hasKeys;
    private final Backlog backlog;
    private final AtomicLong requests = new AtomicLong();

    HttpProduce(Cluster cluster, int clients, boolean hasKeys) throws IOException, InterruptedException {
        this.cluster = cluster;
        this.path = "/v1/topics/" + cluster.createQueue(hasKeys ? "once" : "plain") + "/records";
        this.clients = clients;
        this.hasKeys = hasKeys;
        this.backlog = new Backlog(cluster::cpu, 500);
    }

    @Override
    public String title() {
        return hasKeys ? "with Idempotency-Key" : "without";
    }

    @Override
    public Map<String, Double> run(Duration time) throws IOException, InterruptedException {
        try (Crew crew = new Crew()) {
            for (int i = 0; i < clients; i++) {
                HttpConnection connection = cluster.connect(i);
                crew.start(Thread.ofVirtual(), () -> produce(connection, crew));
            }
            return backlog.drain(crew, backlog.size(time));
        }
    }

    private void produce(HttpConnection connection, Crew crew) throws IOException {
        String body = "{\"records\":[{\"value\":\"" + Feed.value(0) + "\"}]}";
        try (connection) {
            while (!crew.isClosed()) {
                var _ = connection.post(
                        path, hasKeys ? "Idempotency-Key: " + requests.incrementAndGet() + "\r\n" : "", body);
                crew.count();
            }
        }
    }
}
