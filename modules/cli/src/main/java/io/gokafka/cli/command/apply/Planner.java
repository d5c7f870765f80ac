package io.gokafka.cli.command.apply;

import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.admin.SettingValues;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.MajorityHint;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.manifest.Manifest;
import io.gokafka.cli.text.Amounts;
import io.gokafka.client.GokafkaClient;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Plans a whole file without changing anything. Throws {@link CliException} at the first part that the cluster would reject. */
record Planner(GokafkaClient client, ConnectionOptions connection, ApplyOptions options, PlanNotes notes) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Returns the steps in order. Waits up to {@code timeout} for the brokers that new topics need. */
    List<Step> plan(Manifest manifest, Duration timeout) throws InterruptedException {
        Metadata.Result cluster = client.brokers().cluster();
        manifest.target().ifPresent(target -> target.check(cluster.clusterName(), cluster.clusterId()));
        MajorityHint.of(cluster)
                .ifPresent(cause -> notes.cannotCheck("the comparison may be based on stale state: " + cause));
        LiveState live = LiveState.of(client);
        new ScheduleTargets(manifest, live, notes::warn).check();
        manifest.topics()
                .forEach(topic -> topic.settings()
                        .forEach((name, value) -> SettingValues.doubt(name, value)
                                .ifPresent(hint -> notes.warn(topic.place() + ": " + hint))));
        int replicas = manifest.topics().stream()
                .filter(topic -> !live.topics().containsKey(topic.name()))
                .mapToInt(topic -> topic.replicationFactor().orElse(1))
                .max()
                .orElse(1);
        awaitBrokers(replicas, timeout);
        PlanContext context = new PlanContext(live, connection, options, notes);
        LimitPlanner.Steps limits = new LimitPlanner(context).plan(manifest);
        List<Step> steps = Stream.of(
                        limits.first(),
                        new TopicPlanner(context).plan(manifest.topics()),
                        new QueuePlanner(context, manifest.topics()).plan(manifest.queues()),
                        limits.last(),
                        new QuotaPlanner(context).plan(manifest.quotas(), manifest.users()),
                        new AccessPlanner(context).plan(manifest.users()))
                .flatMap(List::stream)
                .toList();
        if (!steps.isEmpty() && isRestoring()) {
            throw CliException.failed(
                    "a running restore is also changing topics and ACLs; wait until 'gokafka backups status' shows that it has finished; nothing was changed");
        }
        return steps;
    }

    /** If the wait times out, the brokers reject the topic themselves. */
    private void awaitBrokers(int wanted, Duration timeout) throws InterruptedException {
        Deadline deadline = Deadline.in(timeout);
        for (int look = 0; wanted > 1 && client.brokers().list().size() < wanted && !deadline.passed(); look++) {
            if (look == 0) {
                notes.warn("the file requires " + wanted + " brokers; waiting up to " + Amounts.span(timeout));
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /** If the user may not see the backups, this is left to the brokers' own checks. */
    private boolean isRestoring() {
        try {
            return client.backups()
                    .describe()
                    .restore()
                    .filter(restore -> restore.stage() == DescribeBackups.Stage.RUNNING)
                    .isPresent();
        } catch (RequestException e) {
            if (e.code() != ErrorCode.CLUSTER_DENIED) {
                throw e;
            }
            return false;
        }
    }
}
