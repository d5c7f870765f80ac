package io.gokafka.broker.feature.management;

import io.gokafka.api.access.Rights;
import io.gokafka.api.request.DescribeUserUsage;
import io.gokafka.api.request.DescribeUserUsage.User;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.feature.management.metrics.UserMetrics;
import io.gokafka.broker.feature.management.stats.UserStatsCollector;
import io.gokafka.broker.peer.PeerRequest;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.security.quota.UserMeters;
import io.gokafka.broker.thread.Worker;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Serves per-user statistics to clients, to other brokers and to Prometheus. */
final class UserUsage {
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(2);
    private static final int NOT_COUNTED = -1;

    private record Question() {}

    private static final PeerRequest<Question, Optional<List<User>>> OF_BROKER = new PeerRequest<>(
            "management.users",
            PeerRequest.Codec.empty(new Question()),
            new PeerRequest.Codec<>(UserUsage::write, UserUsage::read));

    private UserUsage() {}

    static void install(FeatureContext context) {
        Kernel kernel = context.kernel();
        UserMeters meters = kernel.security().quotas().meters();
        Supplier<Optional<List<User>>> local = () -> meters.isOn() ? Optional.of(meters.describe()) : Optional.empty();
        UserStatsCollector clusterStats = new UserStatsCollector(
                kernel.directory()::brokers,
                broker -> broker.equals(kernel.self())
                        ? local.get()
                        : OF_BROKER.ask(new Question(), call -> kernel.peers().ask(broker, call, PEER_TIMEOUT)),
                System::nanoTime);
        Rights rights = kernel.security().ports().rights();
        context.requests().addBlocking(OF_BROKER, (_, _) -> local.get());
        context.requests()
                .addBlocking(
                        DescribeUserUsage.class,
                        (_, client) -> rights.has(client, Right.cluster(Operation.DESCRIBE))
                                ? clusterStats.all()
                                : clusterStats.only(client.session().user()));
        if (meters.isOn()) {
            context.addJob(Worker.of("user-rates", UserMeters.SAMPLE_INTERVAL, meters::sample));
            context.addMetrics(new UserMetrics(meters));
        }
    }

    private static void write(Optional<List<User>> users, DataOutput out) throws IOException {
        out.writeInt(users.map(List::size).orElse(NOT_COUNTED));
        for (User user : users.orElse(List.of())) {
            out.writeUTF(user.name());
            out.writeInt(user.connections());
            out.writeLong(user.bytesIn());
            out.writeLong(user.bytesOut());
            out.writeLong(user.throttled().toMillis());
            out.writeLong(user.bytesInRate());
            out.writeLong(user.bytesOutRate());
            out.writeInt(user.throttledPercent());
        }
    }

    private static Optional<List<User>> read(DataInput in) throws IOException {
        int count = in.readInt();
        List<User> users = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            users.add(new User(
                    in.readUTF(),
                    in.readInt(),
                    in.readLong(),
                    in.readLong(),
                    Duration.ofMillis(in.readLong()),
                    in.readLong(),
                    in.readLong(),
                    in.readInt()));
        }
        return count == NOT_COUNTED ? Optional.empty() : Optional.of(users);
    }
}
