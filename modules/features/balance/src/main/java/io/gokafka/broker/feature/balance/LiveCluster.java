package io.gokafka.broker.feature.balance;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.DescribeLogs;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.balance.plan.Plan;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.Kernel;
import io.gokafka.common.thread.CpuThreads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The real cluster, accessed through this broker's kernel. */
record LiveCluster(Kernel kernel) implements ClusterAccess {
    private static final System.Logger LOG = System.getLogger(LiveCluster.class.getName());
    private static final Duration ANSWER = Duration.ofSeconds(4);

    @Override
    public Role role() {
        MetadataAccess metadata = kernel.metadata();
        if (metadata.isLeader() && metadata.isFreshSinceStart()) {
            return Role.LEADER;
        }
        return metadata.leader().filter(leader -> !leader.equals(kernel.self())).isPresent()
                ? Role.FOLLOWER
                : Role.UNDECIDED;
    }

    @Override
    public ClusterImage image() {
        return kernel.metadata().image();
    }

    @Override
    public List<BrokerInfo> brokers(ClusterImage image) {
        Set<BrokerId> alive = alive(kernel.directory().brokers());
        return image.brokers().stream()
                .map(broker -> new BrokerInfo(
                        broker.id(),
                        broker.number(),
                        broker.endpoints(),
                        alive.contains(broker.id()),
                        broker.draining(),
                        image.rack(broker.id())))
                .toList();
    }

    private static Set<BrokerId> alive(List<BrokerInfo> brokers) {
        return brokers.stream().filter(BrokerInfo::alive).map(BrokerInfo::id).collect(Collectors.toSet());
    }

    @Override
    public List<Metadata.Partition> describe(ClusterImage.Topic topic) {
        return kernel.directory().describe(topic).partitions();
    }

    @Override
    public BrokerStats ask(List<BrokerId> brokers) throws InterruptedException {
        Map<BrokerId, DescribeLogs.Result> logs = new ConcurrentHashMap<>();
        Set<BrokerId> reached = ConcurrentHashMap.newKeySet();
        ClusterCaller.forEach(brokers, broker -> ask(broker, logs, reached));
        List<BrokerId> silent =
                brokers.stream().filter(broker -> !logs.containsKey(broker)).toList();
        if (!silent.isEmpty()) {
            throw new RequestException(ErrorCode.TIMEOUT, BalanceMessages.brokers(silent) + " did not respond");
        }
        return new BrokerStats(logs, reached, kernel.space().stats().reserve());
    }

    private void ask(BrokerId broker, Map<BrokerId, DescribeLogs.Result> logs, Set<BrokerId> reached) {
        try {
            reached.addAll(alive(kernel.caller()
                    .ask(broker, new Metadata(List.of(), false, false), ANSWER)
                    .brokers()));
            logs.put(broker, kernel.caller().ask(broker, new DescribeLogs(Optional.empty()), ANSWER));
        } catch (RequestException | InterruptedException e) {
            LOG.log(System.Logger.Level.DEBUG, "Failed to get statistics from {0}: {1}", broker, e.getMessage());
        }
    }

    @Override
    public Plan compute(Supplier<Plan> planning) {
        return CpuThreads.REQUESTS.call(List.of(Plan.class), planning);
    }

    @Override
    public void change(Function<ClusterImage, List<ClusterRecord>> decision) throws InterruptedException {
        kernel.caller().change(decision);
    }
}
