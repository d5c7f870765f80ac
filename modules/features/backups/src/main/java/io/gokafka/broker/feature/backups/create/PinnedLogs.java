package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.Archives;
import io.gokafka.broker.feature.backups.store.LogContent;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.StoreChecks;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.partition.LogPin;
import io.gokafka.broker.partition.PartitionTier;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.common.request.ListTieredObjects;
import io.gokafka.common.request.PinLogs;
import io.gokafka.common.request.UploadLog;
import io.gokafka.common.time.Deadline;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Pins this broker's logs for a backup and uploads them. A new attempt releases the previous attempt's pins.
 *
 * <p>Threading: thread-safe; the requests block.
 */
public final class PinnedLogs {
    private static final Duration PROOF_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration TIERING_WAIT = Duration.ofSeconds(10);

    /** Reassignments resume automatically after this long. */
    private static final Duration MAX_PAUSE = TIERING_WAIT.plusSeconds(5);

    /** A voter change is much faster than this. */
    private static final Duration NEW_TERM_WAIT = Duration.ofSeconds(2);

    /** Pins expire if the broker that takes the backup is silent for this long. */
    private static final Duration LEASE = StoreChecks.STORE_TIMEOUT.plusMinutes(1);

    private static final class Attempt {
        final UUID id;
        final Map<PartitionKey, LogPin> pins = new LinkedHashMap<>();
        final Set<PartitionKey> continued = ConcurrentHashMap.newKeySet();
        final Map<PartitionKey, Long> ends = new ConcurrentHashMap<>();
        volatile Deadline lease = Deadline.in(LEASE);

        Attempt(UUID id) {
            this.id = id;
        }
    }

    private final ClusterCaller cluster;
    private final Archives archives;
    private final AtomicReference<@Nullable Attempt> current = new AtomicReference<>();
    private final AtomicReference<@Nullable UUID> pausedFor = new AtomicReference<>();

    /** Starts with no pins. */
    public PinnedLogs(ClusterCaller cluster, Archives archives) {
        this.cluster = cluster;
        this.archives = archives;
    }

    /** See {@link PinLogs}. */
    public PinLogs.Result step(PinLogs request) throws InterruptedException {
        switch (request.step()) {
            case PIN -> {
                if (request.logs().isEmpty()) {
                    pausedFor.set(request.attempt());
                    cluster.kernel().hosted().pace().pause(MAX_PAUSE);
                } else {
                    pin(request);
                }
            }
            case NOTE -> {
                return note(attempt(request.attempt()));
            }
            case CONFIRM -> proveLeadership(attempt(request.attempt()));
            case RELEASE -> {
                releaseIf(attempt -> attempt.id.equals(request.attempt()));
                if (request.attempt().equals(pausedFor.get())) {
                    cluster.kernel().hosted().pace().resume();
                }
            }
        }
        return new PinLogs.Result(List.of());
    }

    private void pin(PinLogs request) throws InterruptedException {
        Map<PartitionKey, TopicLog> partitions = new LinkedHashMap<>();
        request.logs().forEach(log -> partitions.put(keyOf(log), led(keyOf(log))));
        awaitTiering(partitions.values());
        Attempt attempt = new Attempt(request.attempt());
        partitions.forEach((key, partition) -> attempt.pins.put(key, partition.pin()));
        close(current.getAndSet(attempt));
        proveLeadership(attempt);
        for (PinLogs.Log log : request.logs()) {
            LogPin pin = pinOf(attempt, keyOf(log));
            if (pin.continues(new LogPin.Position(log.storedEnd(), log.fingerprint()))) {
                attempt.continued.add(keyOf(log));
                pin.keepFrom(log.storedEnd());
            }
        }
    }

    /** Records that tiered storage is uploading right now need not be uploaded twice. The backup uploads the rest itself. */
    private static void awaitTiering(Collection<TopicLog> partitions) throws InterruptedException {
        List<PartitionTier> tiers = partitions.stream()
                .filter(each -> each.config().tiering().uploads())
                .map(TopicLog::tier)
                .toList();
        tiers.forEach(PartitionTier::wantUpload);
        Deadline deadline = Deadline.in(TIERING_WAIT);
        while (tiers.stream().anyMatch(PartitionTier::isUploadWanted) && !deadline.passed()) {
            Thread.sleep(TIERING_WAIT.dividedBy(200));
        }
    }

    private static PartitionKey keyOf(PinLogs.Log log) {
        return new PartitionKey(log.topicId(), log.partition());
    }

    private TopicLog led(PartitionKey key) {
        if (cluster.kernel().hosted().find(key).orElse(null) instanceof TopicLog partition
                && partition.replica().isLeader()) {
            return partition;
        }
        String topic = cluster.image()
                .topicNames()
                .getOrDefault(key.topic(), key.topic().toString());
        throw new RequestException(
                ErrorCode.NO_LEADER, "the leader of partition " + topic + "-" + key.partition() + " is not ready");
    }

    /** Retries only the proofs that failed because of a voter change. With many reassignments, they would never all succeed at once. */
    private void proveLeadership(Attempt attempt) throws InterruptedException {
        Map<LogPin, CompletableFuture<Void>> proofs = new LinkedHashMap<>();
        attempt.pins.values().forEach(pin -> proofs.put(pin, pin.proveLeadership()));
        Deadline deadline = Deadline.in(NEW_TERM_WAIT);
        while (true) {
            try {
                var _ = cluster.await(
                        CompletableFuture.allOf(proofs.values().toArray(CompletableFuture<?>[]::new))
                                .thenApply(_ -> true),
                        PROOF_TIMEOUT);
                return;
            } catch (RequestException e) {
                if (deadline.passed() || !proofs.keySet().stream().allMatch(LogPin::isStillLed)) {
                    throw e;
                }
            }
            Thread.sleep(NEW_TERM_WAIT.dividedBy(100));
            proofs.replaceAll((pin, proof) -> proof.isCompletedExceptionally() ? pin.proveLeadership() : proof);
        }
    }

    private static PinLogs.Result note(Attempt attempt) {
        List<PinLogs.Noted> logs = new ArrayList<>();
        attempt.pins.forEach((key, pin) -> {
            LogPin.Noted noted = pin.note();
            attempt.ends.put(key, noted.end());
            logs.add(new PinLogs.Noted(
                    key.topic(),
                    key.partition(),
                    noted.start(),
                    noted.end(),
                    noted.tombstonesBelow(),
                    noted.bytes(),
                    attempt.continued.contains(key),
                    noted.tieredEnd(),
                    noted.localStart()));
        });
        return new PinLogs.Result(logs);
    }

    /** See {@link UploadLog}. */
    public UploadLog.Result upload(UploadLog request) throws InterruptedException {
        Attempt attempt = attempt(request.attempt());
        PartitionKey key = new PartitionKey(request.topicId(), request.partition());
        LogPin pin = pinOf(attempt, key);
        Archive archive = archives.own();
        LogObject object =
                archives.transfer(LogContent.MAX_BATCH_BYTES + 2L * pin.maxBatchBytes(request.from()), () -> {
                    LogContent batches = new LogContent(key, request.from());
                    LogPin.Position end = pin.read(request.from(), LogContent.MAX_BATCH_BYTES, batches::add);
                    ByteBuffer bytes = batches.content();

                    LogObject made = new LogObject(
                            key,
                            request.from(),
                            end.end(),
                            request.term(),
                            LogObject.newId(),
                            bytes.remaining(),
                            LogContent.checksum(bytes),
                            end.fingerprint());
                    archive.write(made, bytes);
                    return made;
                });
        if (object.end() == attempt.ends.getOrDefault(key, -1L)) {
            pin.close();
        }
        return new UploadLog.Result(object.id(), object.end(), object.size(), object.checksum(), object.fingerprint());
    }

    /** See {@link ListTieredObjects}. */
    public ListTieredObjects.Result tiered(ListTieredObjects request) {
        return new ListTieredObjects.Result(
                pinOf(attempt(request.attempt()), new PartitionKey(request.topicId(), request.partition()))
                        .tiered(request.from()));
    }

    private Attempt attempt(UUID id) {
        Attempt attempt = current.get();
        if (attempt == null || !attempt.id.equals(id)) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE,
                    "broker " + cluster.kernel().self() + " no longer has the logs pinned for this backup");
        }
        attempt.lease = Deadline.in(LEASE);
        return attempt;
    }

    private static LogPin pinOf(Attempt attempt, PartitionKey key) {
        return Optional.ofNullable(attempt.pins.get(key))
                .orElseThrow(() -> new RequestException(ErrorCode.INVALID_REQUEST, "the log is not pinned"));
    }

    /** Releases abandoned pins. */
    public void expire() {
        releaseIf(attempt -> attempt.lease.passed());
    }

    private void releaseIf(Predicate<Attempt> isOver) {
        Attempt attempt = current.get();
        if (attempt != null && isOver.test(attempt) && current.compareAndSet(attempt, null)) {
            close(attempt);
        }
    }

    private static void close(@Nullable Attempt attempt) {
        if (attempt != null) {
            attempt.pins.values().forEach(LogPin::close);
        }
    }
}
