package io.gokafka.broker.lifecycle;

import io.gokafka.api.consensus.Consensus;
import io.gokafka.broker.http.HttpRoutes;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.request.KernelServices;
import io.gokafka.broker.request.TopicIndex;
import io.gokafka.broker.upgrade.LevelGate;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * How the listeners reach the core. They start first, so that health probes and other brokers get responses during startup, and this is
 * their only link to what is built later.
 *
 * <p>Threading: thread-safe; never blocks.
 */
final class CoreHandle {
    /**
     * The parts of the core that the listeners use.
     *
     * @param routes the features' HTTP pages; empty until the features are installed
     */
    record View(
            KernelServices kernel,
            Consensus consensus,
            TopicIndex.Source topics,
            InSyncCheck inSync,
            LevelGate gate,
            Supplier<Optional<List<HttpRoutes>>> routes) {}

    private volatile Optional<View> view = Optional.empty();

    /** Called once, before any replica joins its group. */
    void publish(View built) {
        view = Optional.of(built);
    }

    /** Empty until the core is built. */
    Optional<View> view() {
        return view;
    }

    Optional<KernelServices> kernel() {
        return view.map(View::kernel);
    }

    /** The current metadata, or the empty image until the core is built. Does not allocate, since it is on the path of every request. */
    ClusterImage image() {
        Optional<View> now = view;
        return now.isPresent() ? now.get().kernel().metadata().image() : ClusterImage.EMPTY;
    }
}
