package io.gokafka.broker.feature.backups.store;

import io.gokafka.api.BrokerId;
import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.Backup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.datadir.ClusterGeneration;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierLog;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The backups in one object store.
 *
 * <p>Threading: safe for use by several threads; the methods block. Errors: {@link ObjectStoreException}, which names a missing or damaged object.
 */
public final class Archive implements AutoCloseable {
    /** Stands for the newest backup. */
    public static final String LATEST = "latest";

    private static final String CLAIM = "cluster";
    private static final String POINTS = "points/";
    private static final String PROBES = "probes/";
    private static final String BROKERS = "brokers/";
    private static final int MAX_CLAIM_BYTES = 1024;

    /** Damage on the way passes, and damage in the store stays. */
    private static final int READS = 3;

    private final ObjectStore store;
    private final String url;
    private final Limits limits;

    /** The point that was read last. Restores and verifications ask for one point again and again. */
    private volatile SoftReference<@Nullable Point> lastRead = new SoftReference<>(null);

    /** Takes an open store over. */
    public Archive(ObjectStore store, String url, Limits limits) {
        this.store = store;
        this.url = url;
        this.limits = limits;
    }

    /** The store's URL. */
    public String url() {
        return url;
    }

    /** Makes the store this cluster's, unless the store is another cluster's. Nothing else may be written or deleted before. */
    public void claim(String clusterId) throws InterruptedException {
        ByteBuffer own = StandardCharsets.UTF_8.encode(clusterId + "\n");
        for (int attempt = 0; attempt < READS; attempt++) {
            Optional<ByteBuffer> present = store.read(CLAIM, 0, MAX_CLAIM_BYTES);
            if (present.isEmpty() && !ids().isEmpty()) {
                throw ObjectStoreException.refused(url + " has backups, but lacks the object '" + CLAIM
                        + "' that names their cluster: give object-store a prefix of its own");
            }
            if (present.isPresent() ? present.get().equals(own) : store.putIfAbsent(CLAIM, own)) {
                return;
            }
        }
        throw ObjectStoreException.refused(
                isOfPredecessor(clusterId)
                        ? url
                                + " belongs to this cluster before its recovery. With tiered topics, keep the prefix and run 'gokafka tiering resume-deletion'. Otherwise give object-store a prefix of its own; 'gokafka backups restore --from' still reads the old prefix"
                        : url
                                + " belongs to another cluster: give object-store a prefix of its own. 'gokafka backups restore --from' still reads the old prefix");
    }

    /** Whether the store belongs to a cluster that this cluster has replaced by a recovery. */
    public boolean isOfPredecessor(String clusterId) throws InterruptedException {
        return store.read(CLAIM, 0, MAX_CLAIM_BYTES)
                .map(claim -> StandardCharsets.UTF_8.decode(claim).toString().strip())
                .filter(owner -> ClusterGeneration.of(clusterId).replaces(ClusterGeneration.of(owner)))
                .isPresent();
    }

    /** Makes the store this cluster's, if the store belongs to this cluster before a recovery. */
    public void takeOver(String clusterId) throws InterruptedException {
        if (isOfPredecessor(clusterId)) {
            store.put(CLAIM, StandardCharsets.UTF_8.encode(clusterId + "\n"));
        }
    }

    /** The objects, for tiered storage. */
    public ObjectStore objects() {
        return store;
    }

    /** As {@link #writeProbe}, with one key for each broker. No other probe deletes that object. */
    public String writeProbeOf(BrokerId broker) throws InterruptedException {
        String key = BROKERS + UUID.nameUUIDFromBytes(broker.value().getBytes(StandardCharsets.UTF_8));
        store.put(key, StandardCharsets.UTF_8.encode(broker.value() + "\n"));
        return key;
    }

    /** Writes an object that only a broker with the same store can see, and returns its key. */
    public String writeProbe(UUID id) throws InterruptedException {
        List<String> earlier = new ArrayList<>();
        store.list(PROBES, probe -> earlier.add(probe.key()));
        for (String key : earlier) {
            store.delete(key);
        }
        store.put(PROBES + id, StandardCharsets.UTF_8.encode(id.toString()));
        return PROBES + id;
    }

    /** The key of a backup's point. */
    public static String keyOf(String backup) {
        return POINTS + backup;
    }

    /** Whether the store has a probe or a point. */
    public boolean has(String key) throws InterruptedException {
        return key.matches("(" + PROBES + "|" + BROKERS + "|" + POINTS + ")[\\w-]{1,64}")
                && store.read(key, 0, 1).isPresent();
    }

    /** The ids of all backups, in ascending order. */
    public List<BackupId> ids() throws InterruptedException {
        List<BackupId> ids = new ArrayList<>();
        store.list(
                POINTS,
                point -> BackupId.parse(point.key().substring(POINTS.length())).ifPresent(ids::add));
        return ids.stream().sorted().toList();
    }

    /** The backup with an id or a number, or the {@link #LATEST}. Throws {@code UNKNOWN_BACKUP}. */
    public BackupId find(String name) throws InterruptedException {
        List<BackupId> ids = ids();
        return ids.reversed().stream()
                .filter(id -> List.of(LATEST, id.toString(), Long.toString(id.number()))
                        .contains(name))
                .findFirst()
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNKNOWN_BACKUP,
                        ids.isEmpty()
                                ? url + " has no backups: check the URL"
                                : url + " has no backup '" + Printable.text(name)
                                        + "'; 'gokafka backups list' shows all"));
    }

    /** Reads only the start of a point. */
    public Backup summary(BackupId id) throws InterruptedException {
        return read(POINTS + id, PointCodec.HEAD_BYTES, PointCodec::summary);
    }

    /** Reads a point from the store. */
    public Point point(BackupId id) throws InterruptedException {
        return read(POINTS + id, limits.maxPointBytes(), content -> {
            if (content.remaining() == limits.maxPointBytes()) {
                throw ObjectStoreException.refused(
                        "backup " + id + " is too large for this broker's memory: raise GOKAFKA_MEMORY");
            }
            return PointCodec.decode(content)
                    .filter(point -> point.summary().id().equals(id.toString()));
        });
    }

    /** Finds and reads a point, and remembers the point for {@link #remembered}. */
    public Point load(String name) throws InterruptedException {
        Point point = point(find(name));
        lastRead = new SoftReference<>(point);
        return point;
    }

    /** As {@link #load}, without a read when the last point had this id. */
    public Point remembered(String id) throws InterruptedException {
        Point last = lastRead.get();
        return last != null && last.summary().id().equals(id) ? last : load(id);
    }

    /** Completes a backup. Returns false when another backup has the id. */
    public boolean write(Point point) throws InterruptedException {
        ByteBuffer content = PointCodec.encode(point);
        if (content.remaining() >= limits.maxPointBytes()) {
            throw ObjectStoreException.refused(
                    "the backup's list of objects and state is too large for this broker's memory: raise GOKAFKA_MEMORY");
        }
        return store.putIfAbsent(POINTS + point.summary().id(), content);
    }

    /** Deletes a backup's point, and leaves its objects. */
    public void delete(BackupId id) throws InterruptedException {
        store.delete(POINTS + id);
    }

    /** Uploads an object. */
    public void write(LogObject object, ByteBuffer content) throws InterruptedException {
        store.put(object.key(), content);
    }

    /** Downloads an object, and compares its checksum. */
    public RecordBatches batches(LogObject object) throws InterruptedException {
        return read(object.key(), object.size() + 1, content -> LogContent.batches(object, content));
    }

    /** Lists the store. The result tells whether the store has one of some objects, with the right size. */
    public Predicate<LogObject> present(Stream<LogObject> wanted) throws InterruptedException {
        Map<Long, LogObject> missing =
                wanted.collect(Collectors.toMap(LogObject::id, object -> object, (one, _) -> one));
        Set<String> prefixes = missing.values().stream()
                .map(object -> object.tiered().isPresent() ? TierLog.ROOT : LogObject.PREFIX)
                .collect(Collectors.toCollection(TreeSet::new));
        for (String prefix : prefixes) {
            store.list(
                    prefix,
                    listed -> idOf(listed.key())
                            .ifPresent(id -> missing.computeIfPresent(
                                    id, (_, object) -> object.size() == listed.size() ? null : object)));
        }
        return object -> !missing.containsKey(object.id());
    }

    /** The id in the key of a backup's object or a tiered object. */
    public static Optional<Long> idOf(String key) {
        return LogObject.Name.of(key)
                .map(LogObject.Name::id)
                .or(() -> ObjectName.ofKey(key).map(ObjectName::id));
    }

    /** Whether the store has an object. */
    public boolean has(LogObject object) throws InterruptedException {
        return store.read(object.key(), 0, 1).isPresent();
    }

    /** Deletes some of the objects of logs, and returns how many. */
    public int deleteObjects(Predicate<LogObject.Name> isUnused, int max) throws InterruptedException {
        List<String> keys = new ArrayList<>();
        store.list(LogObject.PREFIX, object -> {
            if (keys.size() < max
                    && LogObject.Name.of(object.key()).filter(isUnused).isPresent()) {
                keys.add(object.key());
            }
        });
        Parallel.forEach(keys, Limits.SMALL_CALLS, store::delete);
        return keys.size();
    }

    private <T> T read(String key, int maxBytes, Function<ByteBuffer, Optional<T>> parse) throws InterruptedException {
        for (int attempt = 0; attempt < READS; attempt++) {
            Optional<T> parsed = parse.apply(store.read(key, 0, maxBytes).orElseThrow(() -> lacks(key, "missing")));
            if (parsed.isPresent()) {
                return parsed.get();
            }
        }
        throw lacks(key, "damaged");
    }

    /** The failure for an object that is "missing" or "damaged". */
    public ObjectStoreException lacks(String key, String how) {
        return ObjectStoreException.refused("the object " + key + " in " + url + " is " + how
                + ": put a copy of the object back, or use another backup");
    }

    @Override
    public void close() {
        store.close();
    }
}
