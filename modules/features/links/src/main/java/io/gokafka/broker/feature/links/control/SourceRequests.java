package io.gokafka.broker.feature.links.control;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.AlterLink;
import io.gokafka.api.request.CheckLink;
import io.gokafka.api.request.CreateLink;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SourceContact;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceSettings;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.feature.links.metadata.LinkSource;
import io.gokafka.broker.feature.links.mirror.MirrorPartitions;
import io.gokafka.broker.feature.links.source.LinkSources;
import io.gokafka.broker.feature.links.source.SourceWithRegistry;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.Kernel;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;

/** Handles the requests that specify a source: check, create and alter. Thread-safe. */
final class SourceRequests {
    /** Each such request holds connections and a list of all the source's partitions. */
    private static final int AT_ONCE = 4;

    private final LinkContext parts;
    private final Kernel kernel;
    private final ClusterCaller cluster;
    private final LinkSources sources;
    private final MirrorPartitions mirrors;
    private final Semaphore slots = new Semaphore(AT_ONCE);

    SourceRequests(LinkContext parts, LinkSources sources, MirrorPartitions mirrors) {
        this.parts = parts;
        this.cluster = parts.cluster();
        this.kernel = cluster.kernel();
        this.sources = sources;
        this.mirrors = mirrors;
    }

    CheckLink.Result check(CheckLink request) throws InterruptedException {
        mirrors.requireSupport();
        LinkDecisions.check(request.scope());
        return read(request.source(), source -> new LinkCheck(parts, source, request.scope()).run());
    }

    /** The broker that receives the request runs the check, which can be slow. The metadata leader only stores the link. */
    CreateLink.Result create(CreateLink request, RequestContext client) throws InterruptedException {
        LinkDecisions.checkNew(cluster.image(), request.name());
        LinkDecisions.checkRate(request.bytesPerSecond());
        LinkDecisions.check(request.scope());
        CreateLink.Result created = new CreateLink.Result(
                kernel.leader().isProven(client)
                        ? new CheckLink.Result("", List.of(), 0, 0, 0, List.of(), List.of(), List.of())
                        : check(new CheckLink(request.source(), request.scope())));
        if (!created.plan().obstacles().isEmpty()) {
            throw LinkErrors.invalid(
                    "cannot create the link. " + String.join(" ", created.plan().obstacles()));
        }
        var _ = LeaderWork.change(kernel, request, client, () -> {
            LinkSet link = new LinkSet(
                    UUID.randomUUID(),
                    request.name(),
                    store(request.source()),
                    request.scope(),
                    false,
                    request.bytesPerSecond());
            cluster.change(image -> LinkDecisions.create(image, link));
            return created;
        });
        return created;
    }

    AlterLink.Result alter(AlterLink request, RequestContext client) throws InterruptedException {
        request.scope().ifPresent(LinkDecisions::check);
        request.bytesPerSecond().ifPresent(LinkDecisions::checkRate);
        if (request.source().isPresent() && !kernel.leader().isProven(client)) {
            // A request forwarded to the leader has too little time to find out why a source is not responding.
            var _ = read(completed(request), SourceRequests::clusterId);
        }
        return LeaderWork.change(kernel, request, client, () -> {
            var _ = LinkDecisions.known(cluster.image(), request.name());
            Optional<LinkSource> source =
                    request.source().isPresent() ? Optional.of(store(completed(request))) : Optional.empty();
            cluster.change(image -> LinkDecisions.alter(image, request, source));
            return new AlterLink.Result();
        });
    }

    /** Changing the cluster's address keeps the registry, and vice versa. */
    private SourceContact completed(AlterLink request) {
        try {
            return sources.completed(
                    request.source().orElseThrow(),
                    LinkDecisions.known(cluster.image(), request.name()).source());
        } catch (SourceException e) {
            throw LinkErrors.ofSource(e);
        }
    }

    /** Also checks the registry. */
    private static String clusterId(Source source) {
        if (source instanceof SourceWithRegistry named) {
            named.registry().check();
        }
        return source.topics().clusterId();
    }

    private LinkSource store(SourceContact contact) throws InterruptedException {
        String clusterId = read(contact, source -> source.topics().clusterId());
        return sources.store(contact.addresses(), new SourceSettings(contact.settings()), clusterId);
    }

    private <T> T read(SourceContact contact, SourceConnection.Reading<T> reading) throws InterruptedException {
        LinkDecisions.check(contact);
        if (!slots.tryAcquire()) {
            throw new RequestException(
                    ErrorCode.OVERLOADED, "the broker is already checking " + AT_ONCE + " sources; try again");
        }
        try (Source source = sources.open(contact.addresses(), new SourceSettings(contact.settings()))) {
            return reading.from(source);
        } catch (ConfigException e) {
            throw new RequestException(ErrorCode.INVALID_CONFIG, LinkErrors.text(e));
        } catch (SourceException e) {
            throw LinkErrors.ofSource(e);
        } finally {
            slots.release();
        }
    }
}
