package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.Feature;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.state.FeatureLevel;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * The feature level for which an empty storage is created. The storage opens before the metadata, so the other brokers are asked. A format that the
 * earlier version reads is needed as long as an upgrade can be rolled back.
 *
 * <p>Threading: for the thread that opens the storage; blocks.
 *
 * @param holdsLevel this broker's setting
 */
record StorageLevel(MemberCalls calls, List<HostPort> joinAddresses, boolean holdsLevel) implements IntSupplier {
    private static final System.Logger LOG = System.getLogger(StorageLevel.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** What another broker says of the feature level. */
    record Answer(int used, int known, boolean holds) {
        static Answer of(DescribeBroker.Result broker) {
            Optional<Feature> level = broker.feature(Feature.LEVEL);
            return new Answer(
                    level.map(Feature::used).orElse(0),
                    level.map(Feature::newest).orElse(0),
                    broker.feature(Feature.LEVEL_HOLD).isPresent());
        }
    }

    /** The level that the cluster uses, or reaches without an operator. Without an answer, this broker's setting decides. Pure. */
    static int decide(List<Answer> answers, boolean holdsLevel) {
        int used = answers.stream().mapToInt(Answer::used).max().orElse(0);
        return holdsLevel || answers.stream().anyMatch(Answer::holds)
                ? used
                : Math.max(
                        used, answers.stream().mapToInt(Answer::known).reduce(FeatureLevel.NEWEST.number(), Math::min));
    }

    @Override
    public int getAsInt() {
        Identity identity = calls.own().identity();
        if (!identity.begun()) {
            // A broker that founds a cluster alone begins at the newest level, with or without the setting.
            return decide(List.of(), holdsLevel && identity.peers().size() > 1);
        }
        Map<BrokerId, HostPort> members = new HashMap<>(calls.own().progress().addresses());
        members.remove(identity.broker());
        List<CompletableFuture<Optional<Answer>>> asked = Stream.concat(
                        members.values().stream(), joinAddresses.stream())
                .distinct()
                .map(address -> CompletableFuture.supplyAsync(() -> ask(address), Thread::startVirtualThread))
                .toList();
        return decide(asked.stream().flatMap(answer -> answer.join().stream()).toList(), holdsLevel);
    }

    private Optional<Answer> ask(HostPort address) {
        try {
            DescribeBroker.Result broker =
                    ClusterJoin.submit(calls.connections(), address, new DescribeBroker(), TIMEOUT);
            return broker.info().id().equals(calls.own().identity().broker())
                    ? Optional.empty()
                    : Optional.of(Answer.of(broker));
        } catch (RequestException | InterruptedException e) {
            LOG.log(Level.DEBUG, "{0} does not tell its feature level: {1}", address, e.getMessage());
            return Optional.empty();
        }
    }
}
