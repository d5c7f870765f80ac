package io.gokafka.broker.feature.backups.store;

import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.Backup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.tier.ObjectName;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The backups in one object store.
 *
 * <p>Threading: thread-safe; the methods block. They throw {@link ObjectStoreException}, which names any missing or damaged object.
 */
public final class Archive implements AutoCloseable {
    /** An alias for the newest backup. */
    public static final String LATEST = "latest";

    private static final String MANIFESTS = "points/";
    private static final String UNFINISHED = "unfinished";
    private static final String TOPICS = "topics";
    private static final String DAMAGED = "damaged";

    /** Rereading tells corruption in transit from corruption in the store. */
    private static final int READS = 3;

    private final ObjectStore store;
    private final String url;
    private final Limits limits;

    /** Caches the last manifest read, because restores and verifications request the same one repeatedly. */
    private volatile SoftReference<@Nullable Manifest> lastRead = new SoftReference<>(null);

    /** Takes ownership of an open store. */
    public Archive(ObjectStore store, String url, Limits limits) {
        this.store = store;
        this.url = url;
        this.limits = limits;
    }

    /** The store's URL. */
    public String url() {
        return url;
    }

    /** The underlying store, for tiered storage. */
    public ObjectStore objects() {
        return store;
    }

    /** The key of a backup's manifest. */
    public static String keyOf(String backup) {
        return MANIFESTS + backup;
    }

    /** The IDs of all backups, in ascending order. */
    public List<BackupId> ids() throws InterruptedException {
        List<BackupId> ids = new ArrayList<>();
        store.list(
                MANIFESTS,
                manifest -> BackupId.parse(manifest.key().substring(MANIFESTS.length()))
                        .ifPresent(ids::add));
        return ids.stream().sorted().toList();
    }

    /** Looks up a backup by ID, by number or as {@link #LATEST}. Throws {@code UNKNOWN_BACKUP}. */
    public BackupId find(String name) throws InterruptedException {
        List<BackupId> ids = ids();
        return ids.reversed().stream()
                .filter(id -> List.of(LATEST, id.toString(), Long.toString(id.number()))
                        .contains(name))
                .findFirst()
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNKNOWN_BACKUP,
                        ids.isEmpty()
                                ? url + " contains no backups: check the URL"
                                : url + " has no backup '" + Printable.text(name)
                                        + "'; run 'gokafka backups list' to see the available backups"));
    }

    /** Reads only the start of a manifest. */
    public Backup summary(BackupId id) throws InterruptedException {
        return read(MANIFESTS + id, ManifestCodec.HEAD_BYTES, ManifestCodec::summary);
    }

    /** Reads a manifest from the store. */
    public Manifest manifest(BackupId id) throws InterruptedException {
        return read(MANIFESTS + id, limits.maxManifestBytes(), content -> {
            if (content.remaining() == limits.maxManifestBytes()) {
                throw ObjectStoreException.refused(
                        "backup " + id + " is too large for this broker's memory: increase GOKAFKA_MEMORY");
            }
            return ManifestCodec.decode(content)
                    .filter(manifest -> manifest.summary().id().equals(id.toString()));
        });
    }

    /** Finds and reads a manifest, and caches it for {@link #remembered}. */
    public Manifest load(String name) throws InterruptedException {
        Manifest manifest = UploadedBackup.isMeant(name) ? new UploadedBackup(this).load(name) : manifest(find(name));
        lastRead = new SoftReference<>(manifest);
        return manifest;
    }

    /** Like {@link #load}, but returns the cached manifest if it has this ID. */
    public Manifest remembered(String id) throws InterruptedException {
        Manifest last = lastRead.get();
        return last != null && last.summary().id().equals(id) ? last : load(id);
    }

    /** Completes a backup by writing its manifest. Returns false if another backup has the same ID. */
    public boolean write(Manifest manifest) throws InterruptedException {
        ByteBuffer content = ManifestCodec.encode(manifest);
        if (content.remaining() >= limits.maxManifestBytes()) {
            throw ObjectStoreException.refused(
                    "the backup's object list and state are too large for this broker's memory: increase GOKAFKA_MEMORY");
        }
        return store.putIfAbsent(MANIFESTS + manifest.summary().id(), content);
    }

    /** Deletes a backup's manifest, but not its objects. */
    public void delete(BackupId id) throws InterruptedException {
        store.delete(MANIFESTS + id);
    }

    /** The names and settings of the tiered topics, as a manifest without records; empty if it is missing or damaged. */
    Optional<Manifest> tieredTopics() throws InterruptedException {
        return find(TOPICS, limits.maxManifestBytes(), ManifestCodec::decode);
    }

    /** Replaces the {@link #tieredTopics}. */
    public void nameTieredTopics(Manifest topics) throws InterruptedException {
        store.put(TOPICS, ManifestCodec.encode(topics));
    }

    /** The objects that backups or scrubbing have found damaged. A listing does not show damage. */
    public Set<LogObject> damaged() throws InterruptedException {
        return find(DAMAGED, limits.maxManifestBytes(), LogCodec::decodeLoose).orElse(Set.of());
    }

    /** Replaces the {@link #damaged} objects. */
    public void noteDamaged(Set<LogObject> objects) throws InterruptedException {
        store.put(DAMAGED, LogCodec.encodeLoose(objects));
    }

    /** Replaces the running backup's checkpoint. */
    public void note(UploadCheckpoint uploads) throws InterruptedException {
        store.put(UNFINISHED, uploads.encode());
    }

    /** Uploads an object. */
    public void write(LogObject object, ByteBuffer content) throws InterruptedException {
        store.put(object.key(), content);
    }

    /** Downloads an object and verifies its checksum. */
    public RecordBatches batches(LogObject object) throws InterruptedException {
        return read(object.key(), object.size() + 1, content -> LogContent.batches(object, content));
    }

    /** Like {@link #batches}, but empty if the object is damaged or the store confirms that it is missing. */
    public Optional<RecordBatches> findBatches(LogObject object) throws InterruptedException {
        return find(object.key(), object.size() + 1, content -> LogContent.batches(object, content));
    }

    /** The entries of a list; empty when the list is missing or damaged. */
    public Optional<List<LogObject>> findEntries(LogObject list) throws InterruptedException {
        return find(list.key(), list.size() + 1, content -> LogContent.entries(list, content));
    }

    /** Reads and writes the object lists of logs. */
    public ObjectTree tree() {
        return new ObjectTree(this);
    }

    /** The checkpoint of the last interrupted backup; empty if it is missing or damaged. */
    public Optional<UploadCheckpoint> unfinished() throws InterruptedException {
        return find(UNFINISHED, limits.maxManifestBytes(), UploadCheckpoint::decode);
    }

    /** The ID in the key of a backup object or tiered object. */
    public static Optional<Long> idOf(String key) {
        return LogObject.Name.of(key)
                .map(LogObject.Name::id)
                .or(() -> ObjectName.ofKey(key).map(ObjectName::id));
    }

    /** Whether the store has an object. */
    public boolean has(LogObject object) throws InterruptedException {
        return store.read(object.key(), 0, 1).isPresent();
    }

    /** Deletes up to {@code max} unused log objects, and returns how many it deleted. */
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
        Optional<T> found = find(key, maxBytes, parse);
        if (found.isEmpty()) {
            throw unreadable(key, store.read(key, 0, 1).isEmpty() ? "missing" : "damaged");
        }
        return found.get();
    }

    private <T> Optional<T> find(String key, int maxBytes, Function<ByteBuffer, Optional<T>> parse)
            throws InterruptedException {
        for (int attempt = 0; attempt < READS; attempt++) {
            Optional<ByteBuffer> content = store.read(key, 0, maxBytes);
            Optional<T> parsed = content.flatMap(parse);
            if (content.isEmpty() || parsed.isPresent()) {
                return parsed;
            }
        }
        return Optional.empty();
    }

    /** The exception for an object that is "missing" or "damaged". */
    public ObjectStoreException unreadable(String key, String how) {
        return ObjectStoreException.refused("object " + key + " in " + url + " is " + how
                + ": replace it with an intact copy, or use another backup");
    }

    @Override
    public void close() {
        store.close();
    }
}
