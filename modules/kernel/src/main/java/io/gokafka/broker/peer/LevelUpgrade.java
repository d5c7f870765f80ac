package io.gokafka.broker.peer;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.thread.Worker;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;

/**
 * On the metadata leader, raises the cluster's {@link FeatureLevel} once every member has confirmed that it supports a higher one. A member
 * that is down has not confirmed, and may come back running an old version. While any member has {@code hold-feature-level} set, only an
 * operator can raise the level.
 *
 * <p>Threading: runs on a single worker.
 */
public final class LevelUpgrade implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LevelUpgrade.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final BrokerId self;
    private final ClusterMetadata metadata;
    private final Peers peers;
    private final boolean holdsLevel;
    private final Worker worker;
    private String logged = "";

    /** Starts the worker. */
    public LevelUpgrade(BrokerId self, ClusterMetadata metadata, Peers peers, boolean holdsLevel) {
        this(self, metadata, peers, holdsLevel, INTERVAL);
    }

    /** Starts the worker with a custom polling interval. */
    LevelUpgrade(BrokerId self, ClusterMetadata metadata, Peers peers, boolean holdsLevel, Duration interval) {
        this.self = self;
        this.metadata = metadata;
        this.peers = peers;
        this.holdsLevel = holdsLevel;
        this.worker = Worker.start("level-upgrade", interval, this::pass);
        metadata.onChange(this::wakeIfAlone);
    }

    /** A single broker has nobody to poll, so it does not need to wait for the next pass. */
    private void wakeIfAlone(ClusterImage image) {
        if (!image.level().equals(FeatureLevel.NEWEST) && image.brokers().size() == 1) {
            worker.wake();
        }
    }

    private void pass() throws InterruptedException {
        ClusterImage image = metadata.image();
        if (image.level().equals(FeatureLevel.NEWEST) || image.brokers().isEmpty() || !metadata.isLeader()) {
            return;
        }
        LevelPoll poll = LevelPoll.take(self, holdsLevel, image, peers);
        if (!poll.holders().isEmpty()) {
            logWait(
                    image.level(),
                    "you run 'gokafka brokers raise-level': hold-feature-level is set on "
                            + String.join(", ", poll.holders()));
            return;
        }
        int newest = FeatureLevel.NEWEST.number();
        List<String> behind = poll.behind(newest);
        if (!behind.isEmpty()) {
            logWait(image.level(), "all brokers support level " + newest + ": " + String.join(", ", behind));
        }
        if (poll.common().includes(FeatureLevel.BASE) && !image.level().includes(poll.common())) {
            raise(poll.common(), image.brokers());
        }
    }

    private void logWait(FeatureLevel used, String until) {
        if (!until.equals(logged)) {
            LOG.log(Level.INFO, "The cluster stays at feature level {0} until {1}", used.number(), until);
        }
        logged = until;
    }

    private void raise(FeatureLevel level, List<BrokerRegistered> asked) throws InterruptedException {
        try {
            if (metadata.raiseLevel(level, asked).get()) {
                LOG.log(Level.INFO, "Raised the cluster feature level to {0}", level.number());
            }
        } catch (ExecutionException e) {
            LOG.log(Level.DEBUG, "Cannot raise the feature level yet", e.getCause());
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
