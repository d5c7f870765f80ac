package io.gokafka.benchmarks.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.MessageProperties;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Consumers with a connection each and a prefetch of 1 drain a quorum queue, and acknowledge each job. */
final class RabbitThroughput implements Duel.Contender {
    private static final String QUEUE = "backlog";

    /** Lets the last jobs be acknowledged before their consumers disconnect. */
    private static final Duration LAST_ACKNOWLEDGMENTS = Duration.ofMillis(300);

    private final RabbitCluster cluster;
    private final int workers;
    private final Backlog backlog;

    RabbitThroughput(RabbitCluster cluster, int workers) throws IOException, InterruptedException {
        this.cluster = cluster;
        this.workers = workers;
        this.backlog = new Backlog(cluster::cpu, 500);
        try (Connection connection = cluster.connect(0)) {
            connection.createChannel().queueDeclare(QUEUE, true, false, false, Map.of("x-queue-type", "quorum"));
        }
        cluster.checkReplicas(QUEUE);
    }

    @Override
    public String title() {
        return "RabbitMQ";
    }

    @Override
    public Map<String, Double> run(Duration time) throws IOException, InterruptedException {
        int jobs = backlog.size(time);
        fill(jobs);
        List<Connection> connections = new ArrayList<>();
        try (Crew crew = new Crew()) {
            List<Channel> channels = new ArrayList<>();
            for (int i = 0; i < workers; i++) {
                connections.add(cluster.connect(i));
                channels.add(connections.getLast().createChannel());
            }
            // Side by side, because each subscription is a replicated write that would queue behind the jobs.
            channels.forEach(channel -> crew.start(Thread.ofVirtual(), () -> consume(channel, crew)));
            Map<String, Double> figures = backlog.drain(crew, jobs);
            figures.remove(Duel.COMPILING); // Erlang compiles its code while loading it
            Thread.sleep(LAST_ACKNOWLEDGMENTS);
            crew.check();
            return figures;
        } finally {
            connections.forEach(Connection::abort);
        }
    }

    private void fill(int jobs) throws IOException, InterruptedException {
        byte[] value = Feed.value(0).getBytes(UTF_8);
        try (Connection connection = cluster.connect(0)) {
            Channel channel = connection.createChannel();
            channel.confirmSelect();
            for (int i = 0; i < jobs; i++) {
                channel.basicPublish("", QUEUE, MessageProperties.MINIMAL_PERSISTENT_BASIC, value);
            }
            channel.waitForConfirmsOrDie();
        }
    }

    private static void consume(Channel channel, Crew crew) throws IOException {
        channel.basicQos(1);
        channel.basicConsume(
                QUEUE,
                false,
                (_, job) -> {
                    if (job.getEnvelope().isRedeliver()) {
                        crew.fail(new IOException("a job was delivered twice"));
                    }
                    crew.count();
                    channel.basicAck(job.getEnvelope().getDeliveryTag(), false);
                },
                _ -> crew.fail(new IOException("RabbitMQ has canceled a consumer")));
    }
}
