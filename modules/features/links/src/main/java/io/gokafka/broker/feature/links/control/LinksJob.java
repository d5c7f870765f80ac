package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.request.DescribeLinks;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.feature.links.metadata.LinksImage;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.request.ClusterCaller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Runs a {@link LinkRunner} for each link on the metadata leader, measures the links' throughput, and describes them.
 *
 * <p>Threading: one worker calls {@link #run}; {@link #describe} is thread-safe.
 */
final class LinksJob {
    private static final Duration SAMPLE = Duration.ofSeconds(1);

    private record Running(LinkRunner runner, Throughput throughput) {}

    private final LinkContext parts;
    private final ClusterCaller cluster;
    private final Map<UUID, Running> running = new ConcurrentHashMap<>();
    private volatile Map<ClusterImage.PartitionKey, CopyStatus> lastReports = Map.of();

    LinksJob(LinkContext parts) {
        this.parts = parts;
        this.cluster = parts.cluster();
    }

    /** Returns when there is nothing to do or on an interrupt, and closes whatever it started. */
    void run() throws InterruptedException {
        if (!cluster.leads()) {
            return;
        }
        try {
            long sampledAt = parts.nanos().getAsLong() - SAMPLE.toNanos();
            for (ClusterImage image = cluster.image();
                    !LinksImage.of(image).links().isEmpty() && !isFollower();
                    image = awaitChange(image)) {
                align(LinksImage.of(image));
                if (parts.nanos().getAsLong() - sampledAt >= SAMPLE.toNanos()) {
                    sampledAt = parts.nanos().getAsLong();
                    sample();
                }
            }
        } finally {
            align(LinksImage.EMPTY);
            lastReports = Map.of();
        }
    }

    /** A change of metadata voters starts a new term with the same leader, so the runners stop only when another broker leads. */
    private boolean isFollower() {
        return cluster.kernel()
                .metadata()
                .leader()
                .filter(leader -> !leader.equals(cluster.kernel().self()))
                .isPresent();
    }

    private ClusterImage awaitChange(ClusterImage seen) throws InterruptedException {
        Predicate<ClusterImage> differs = image -> !LinksImage.of(image).equals(LinksImage.of(seen))
                || !image.copies().equals(seen.copies());
        if (cluster.kernel().metadata().await(differs, SAMPLE)) {
            running.values().forEach(each -> each.runner().wake());
        }
        return cluster.image();
    }

    private void align(LinksImage links) {
        for (UUID id : Set.copyOf(running.keySet())) {
            if (links.link(id).isEmpty()) {
                Objects.requireNonNull(running.remove(id)).runner().close();
            }
        }
        for (LinkSet link : links.links().values()) {
            if (!running.containsKey(link.id())) {
                LinkRunner runner = new LinkRunner(link, parts);
                running.put(
                        link.id(),
                        new Running(runner, new Throughput(parts.nanos().getAsLong())));
                runner.begin();
            }
        }
    }

    private void sample() throws InterruptedException {
        Map<ClusterImage.PartitionKey, CopyStatus> reports = parts.poller().ask();
        lastReports = reports;
        running.forEach((id, each) -> each.throughput()
                .add(
                        MirrorTopic.allOf(cluster.image(), id, reports),
                        parts.nanos().getAsLong()));
    }

    /**
     * Call on the metadata leader. A single link is described from a fresh poll of its leaders, and a list of all links as of the last
     * second.
     */
    DescribeLinks.Result describe(DescribeLinks request) throws InterruptedException {
        if (request.name().isEmpty()) {
            ClusterImage image = cluster.image();
            return new DescribeLinks.Result(LinksImage.of(image).links().values().stream()
                    .map(link -> views(image, link, lastReports).describe(false))
                    .toList());
        }
        var _ = LinkDecisions.known(cluster.image(), request.name().get());
        Map<ClusterImage.PartitionKey, CopyStatus> reports = parts.poller().ask();
        ClusterImage image = cluster.image();
        return new DescribeLinks.Result(
                List.of(views(image, LinkDecisions.known(image, request.name().get()), reports)
                        .describe(true)));
    }

    /** A link's runner, if this broker is the metadata leader. */
    Optional<LinkRunner> runner(UUID link) {
        return Optional.ofNullable(running.get(link)).map(Running::runner);
    }

    private LinkViews views(ClusterImage image, LinkSet link, Map<ClusterImage.PartitionKey, CopyStatus> reports) {
        Optional<Running> run = Optional.ofNullable(running.get(link.id()));
        return new LinkViews(
                link,
                MirrorTopic.allOf(image, link.id(), reports),
                run.map(each -> each.runner().notes()).orElse(LinkNotes.NONE),
                run.map(each -> each.throughput().stats()).orElse(Throughput.Stats.NONE),
                parts.states());
    }
}
