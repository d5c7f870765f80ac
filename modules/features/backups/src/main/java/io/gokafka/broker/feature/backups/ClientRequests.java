package io.gokafka.broker.feature.backups;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.CancelRestore;
import io.gokafka.api.request.CheckRestore;
import io.gokafka.api.request.CreateBackup;
import io.gokafka.api.request.DescribeBackupContent;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListBackups;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.api.request.ResumeRetention;
import io.gokafka.api.request.VerifyBackup;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.broker.feature.backups.create.BackupContext;
import io.gokafka.broker.feature.backups.create.BackupSchedule;
import io.gokafka.broker.feature.backups.metadata.BackupRecord;
import io.gokafka.broker.feature.backups.metadata.BackupsImage;
import io.gokafka.broker.feature.backups.restore.BackupContent;
import io.gokafka.broker.feature.backups.restore.RestoreChecks;
import io.gokafka.broker.feature.backups.restore.RestoreDecisions;
import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.Archives.Work;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.feature.backups.store.StoreChecks;
import io.gokafka.broker.feature.contract.SharedStore;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.broker.text.Printable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** Handles backup requests from clients. Thread-safe. */
record ClientRequests(
        BackupContext parts,
        BackupSettings settings,
        BackupWorkers workers,
        BackupReports reports,
        SharedStore ownStore) {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(15);
    private static final int MAX_TOPICS = 3_000;

    void addTo(RequestRouter router) {
        router.addBlocking(
                DescribeBackups.class, (request, client) -> onLeader(request, client, ANSWER_TIMEOUT, this::describe));
        router.addBlocking(
                CreateBackup.class,
                (request, client) -> change(request, client, ANSWER_TIMEOUT, () -> create(request)));
        router.addBlocking(
                ListBackups.class,
                (request, _) -> withStore(() -> reading(request.store()).list()));
        router.addBlocking(
                VerifyBackup.class,
                (request, _) -> withStore(() -> reading(request.store()).verify(request)));
        router.addBlocking(
                RestoreBackup.class,
                (request, client) -> change(
                        request,
                        client,
                        StoreChecks.STORE_TIMEOUT,
                        () -> new RestoreBackup.Result(checks().begin(checked(request)))));
        router.addBlocking(
                CheckRestore.class,
                (request, client) -> onLeader(
                        request, client, StoreChecks.STORE_TIMEOUT, () -> checks().check(checked(request.restore()))));
        router.addBlocking(DescribeBackupContent.class, (request, _) -> withStore(() -> content(request)));
        router.addBlocking(
                CancelRestore.class,
                (request, client) -> change(request, client, ANSWER_TIMEOUT, () -> {
                    cluster().change(image -> RestoreDecisions.cancel(image, request.id()));
                    return new CancelRestore.Result();
                }));
        router.addBlocking(
                ResumeRetention.class,
                (request, client) -> change(request, client, ANSWER_TIMEOUT, () -> resume(request)));
    }

    private ClusterCaller cluster() {
        return parts.cluster();
    }

    private BackupReader reading(String store) throws InterruptedException {
        return new BackupReader(parts.archives(), parts.archives().of(allowed(store)));
    }

    private String allowed(String store) {
        return settings.allowed(
                store, cluster().kernel().security().authorizer().mode() != SecurityMode.OFF);
    }

    private DescribeBackups.Result describe() {
        ClusterImage image = cluster().image();
        BackupsImage backups = BackupsImage.of(image);
        return new DescribeBackups.Result(
                reports.status(),
                backups.made().answeredTicket(),
                backups.made().goodTicket(),
                workers.backups().running(),
                backups.restore()
                        .map(restore -> new DescribeBackups.Restore(
                                restore.request().id(),
                                restore.request().backup(),
                                restore.stage(),
                                workers.restores().progress(restore.request().id()),
                                restore.notes())),
                RestoreDecisions.paused(image, List.of()).stream()
                        .map(ClusterImage.Topic::name)
                        .toList());
    }

    private CreateBackup.Result create(CreateBackup request) throws InterruptedException {
        var _ = parts.archives().own();
        AtomicLong ticket = new AtomicLong();
        cluster().change(image -> {
            BackupRecord.BackupsSet asked =
                    BackupSchedule.asked(BackupsImage.of(image).made(), request.full());
            ticket.set(asked.askedTicket());
            return List.of(asked);
        });
        return new CreateBackup.Result(ticket.get());
    }

    private DescribeBackupContent.Result content(DescribeBackupContent request) throws InterruptedException {
        Archive archive = parts.archives().of(allowed(request.store()));
        Manifest manifest =
                request.fromGroup() == 0 ? archive.load(request.backup()) : archive.remembered(request.backup());
        return new BackupContent(manifest, parts.states()).page(request.fromGroup());
    }

    private RestoreChecks checks() {
        return new RestoreChecks(parts, settings.schedule(), ownStore);
    }

    private RestoreBackup checked(RestoreBackup asked) {
        if (asked.topics().size() + asked.excludedTopics().size() > MAX_TOPICS) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "a restore can list at most " + MAX_TOPICS
                            + " topics: restore them in batches, or restore all topics");
        }
        if (asked.replicationFactor() < 0) {
            throw new RequestException(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "replication factor must be at least 1, not " + asked.replicationFactor());
        }
        return asked.withSource(asked.backup(), allowed(asked.store()));
    }

    private ResumeRetention.Result resume(ResumeRetention request) throws InterruptedException {
        List<String> names = new CopyOnWriteArrayList<>();
        cluster().change(image -> {
            List<ClusterImage.Topic> topics = RestoreDecisions.paused(image, request.topics());
            names.addAll(topics.stream().map(ClusterImage.Topic::name).toList());
            return topics.isEmpty()
                    ? List.of()
                    : List.of(new ClusterRecord.RetentionPaused(
                            topics.stream().map(ClusterImage.Topic::id).toList(), false));
        });
        return new ResumeRetention.Result(names);
    }

    /** Does the work if this broker is the metadata leader, and otherwise forwards the request once. */
    private <R extends Response> R onLeader(Request<R> request, RequestContext client, Duration timeout, Work<R> work)
            throws InterruptedException {
        return cluster().onLeader(request, client, timeout, _ -> withStore(work));
    }

    private <R extends Response> R change(Request<R> request, RequestContext client, Duration timeout, Work<R> work)
            throws InterruptedException {
        return cluster().changeOnLeader(request, client, timeout, _ -> withStore(work));
    }

    /** The store plugin has already retried, so the error is not retriable. */
    private static <R> R withStore(Work<R> work) throws InterruptedException {
        try {
            return work.run();
        } catch (ObjectStoreException e) {
            throw new RequestException(
                    ErrorCode.OBJECT_STORE_FAILED, Printable.message(String.valueOf(e.getMessage())));
        }
    }
}
