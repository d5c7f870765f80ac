package io.gokafka.broker.feature.links.control;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.AlterLink;
import io.gokafka.api.request.CheckLink;
import io.gokafka.api.request.CreateLink;
import io.gokafka.api.request.DeleteLink;
import io.gokafka.api.request.DescribeLinks;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.PauseLink;
import io.gokafka.api.request.PromoteTopics;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.ResumeLink;
import io.gokafka.api.request.VerifyCopy;
import io.gokafka.api.request.VerifyLink;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.feature.contract.LinksReport;
import io.gokafka.broker.feature.contract.SourcePositions;
import io.gokafka.broker.feature.links.metadata.LinksImage;
import io.gokafka.broker.feature.links.mirror.MirrorPartitions;
import io.gokafka.broker.feature.links.mirror.RecordGate;
import io.gokafka.broker.feature.links.source.LinkSources;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.broker.security.access.Caller;
import io.gokafka.broker.security.access.FeatureRules;
import io.gokafka.broker.thread.Worker;
import io.gokafka.broker.transfer.PortableStates;
import io.gokafka.common.request.DescribeCopies;
import io.gokafka.common.request.SyncLinkSchemas;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;

/** Installs the link request handlers and the metadata leader's job. */
public final class LinkControl {
    /** How often the source is polled. */
    public static final ConfigKey<Duration> INTERVAL = ConfigKey.duration(
            "link-sync-interval",
            "5s",
            Duration.ofMillis(100),
            Duration.ofHours(1),
            "How often a link syncs new topics, partitions, settings, groups, queues, ACLs and quotas. Records and their schemas are copied continuously.");

    private static final Duration TICK = Duration.ofSeconds(1);

    private LinkControl() {}

    /** Adds the permission rules. Every request that makes a broker contact a source requires permission to alter the cluster. */
    public static void addRules(FeatureRules rules) {
        Right alter = Right.cluster(Operation.ALTER);
        rules.add(
                DescribeLinks.class,
                (r, who) -> who.needs(Right.cluster(Operation.DESCRIBE)).ask(r));
        rules.add(VerifyCopy.class, (r, who) -> who.needs(alter).ask(r));
        rules.add(VerifyLink.class, (r, who) -> who.needs(alter).ask(r));
        rules.add(SyncLinkSchemas.class, (r, who) -> who.mustBeBroker().ask(r));
        rules.add(CheckLink.class, (r, who) -> who.change(alter, r, LinkAudit.of(r)));
        rules.add(CreateLink.class, (r, who) -> change(who, r, LinkAudit.of(r), Optional.of(r.scope()), false));
        rules.add(
                AlterLink.class,
                (r, who) ->
                        change(who, r, LinkAudit.of(r), r.scope(), r.source().isPresent()));
        rules.add(PauseLink.class, (r, who) -> who.change(alter, r, LinkAudit.link(r.name())));
        rules.add(ResumeLink.class, (r, who) -> who.change(alter, r, LinkAudit.of(r)));
        rules.add(PromoteTopics.class, (r, who) -> who.change(alter, r, LinkAudit.of(r)));
        rules.add(
                DeleteLink.class,
                (r, who) ->
                        who.change(alter, r, LinkAudit.link(r.name()) + (r.deleteCopies() ? " with its copies" : "")));
        rules.add(DescribeCopies.class, (r, who) -> who.mustBeBroker().ask(r));
    }

    /** A link that copies ACLs or quotas requires the permissions to change them. A different source could bring different ACLs. */
    private static <R extends Response> CompletableFuture<R> change(
            Caller who, Request<R> request, String line, Optional<LinkScope> scope, boolean changesSource) {
        if (scope.filter(LinkScope::copiesQuotas).isPresent()) {
            who.needs(Right.cluster(Operation.ALTER_CONFIGS));
        }
        return changesSource || scope.filter(LinkScope::copiesAcls).isPresent()
                ? who.changeSecurity(request, Stream.of(line))
                : who.change(Right.cluster(Operation.ALTER), request, line);
    }

    /** Creates the gate that holds a link's records until their schemas arrive, given the link's ID. */
    public static Function<UUID, RecordGate> gates(Kernel kernel) {
        return link -> new SchemaGate(kernel.caller(), link, System::nanoTime);
    }

    /** Adds the handlers and the job, and provides the {@link LinksReport}. */
    public static void install(
            FeatureContext context, Settings settings, LinkSources sources, MirrorPartitions mirrors) {
        Kernel kernel = context.kernel();
        ClusterCaller cluster = kernel.caller();
        LeaderPoller poller = new LeaderPoller(cluster);
        StateCopier.checkKinds(PortableStates.of(context));
        LinkContext parts = new LinkContext(
                cluster,
                PortableStates.of(context),
                poller,
                sources::open,
                new AtomicLong()::incrementAndGet,
                System::nanoTime,
                context.kernel().clock(),
                settings.get(INTERVAL));
        EarlyGroups early = new EarlyGroups(parts);
        SourcePositions.of(context).checkWith(early);
        context.addWarnings(early::warnings);
        LinksJob job = new LinksJob(parts);
        Worker worker = Worker.of("links", TICK, job::run);
        kernel.metadata().onChange(image -> {
            if (!LinksImage.of(image).links().isEmpty() && kernel.metadata().isLeader()) {
                worker.wake();
            }
        });
        context.addJob(worker);

        RequestRouter router = context.requests();
        LinkHandlers handlers = new LinkHandlers(cluster, job, poller);
        handlers.addTo(router);
        context.addMetrics(
                (out, collected) -> collected.status().ifPresent(status -> LinkMetrics.writeTo(status.links(), out)));
        context.provide(LinksReport.class, handlers::report);
        SourceRequests requests = new SourceRequests(parts, sources, mirrors);
        router.addBlocking(CheckLink.class, (request, _) -> requests.check(request));
        router.addBlocking(CreateLink.class, requests::create);
        router.addBlocking(AlterLink.class, requests::alter);
        LocalMirrors local = new LocalMirrors(kernel, mirrors);
        router.addBlocking(DescribeCopies.class, (_, _) -> local.describe());
        router.addBlocking(VerifyCopy.class, (request, _) -> local.verify(request));
    }
}
