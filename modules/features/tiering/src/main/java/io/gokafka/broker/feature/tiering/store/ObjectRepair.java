package io.gokafka.broker.feature.tiering.store;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Rebuilds a partition's missing objects from other objects in the store. A rebuilt object is uploaded only if it equals the listed one, so
 * objects from another history do no harm.
 *
 * <p>Threading: thread-safe; the methods block, hold one object in memory, and throw {@link ObjectStoreException}.
 */
public record ObjectRepair(TierStore store, TierLog log) {
    private static final System.Logger LOG = System.getLogger(ObjectRepair.class.getName());
    private static final int MAX_CANDIDATES = 20_000;

    /** No merged object is larger. An index whose objects have larger single batches is not repaired. */
    private static final int MAX_OBJECT_BYTES = 2 * ObjectBuilder.MAX_BYTES;

    private record Stored(ObjectName name, int size) {
        boolean mayHaveReplaced(TieredObject object) {
            return name.mayHaveReplaced(object);
        }
    }

    /** Whether a leader may merge an object with its neighbors. */
    public static boolean isMergeable(TieredObject object) {
        return !object.isIndex() && object.size() < ObjectBuilder.SMALL_BYTES;
    }

    /** For an unreadable object: throws {@code UNAVAILABLE} if it was merged, and so is not lost. */
    public void requireNotMerged(TieredObject object) throws InterruptedException {
        if (isMergeable(object) && !list(each -> each.mayHaveReplaced(object)).isEmpty()) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE,
                    "the records were merged into an object that this replica does not know about yet; try again");
        }
    }

    /** Rebuilds a missing object from the one that replaced it. Writes nothing. */
    public Optional<Upload> fromMerged(TieredObject object) throws InterruptedException {
        for (Stored merged : isMergeable(object) ? list(each -> each.mayHaveReplaced(object)) : List.<Stored>of()) {
            Optional<Upload> part = download(merged).flatMap(whole -> whole.extract(log, object));
            if (part.isPresent()) {
                return part;
            }
        }
        return Optional.empty();
    }

    /** Uploads the listed objects that were merged and then deleted. A recovery from a lagging replica can bring back such a list. */
    public void restoreMerged(List<TieredObject> listed) throws InterruptedException {
        List<TieredObject> missing = new ArrayList<>(
                listed.stream().filter(ObjectRepair::isMergeable).toList());
        if (missing.isEmpty()) {
            return;
        }
        List<Stored> stored = list(each ->
                missing.stream().anyMatch(object -> each.name().id() == object.id() || each.mayHaveReplaced(object)));
        stored.forEach(
                each -> missing.removeIf(object -> object.id() == each.name().id()));
        for (Stored merged : stored) {
            List<TieredObject> parts =
                    missing.stream().filter(merged::mayHaveReplaced).toList();
            Optional<ObjectContent> content = parts.isEmpty() ? Optional.empty() : download(merged);
            for (TieredObject part : parts) {
                Optional<Upload> upload = content.flatMap(whole -> whole.extract(log, part));
                if (upload.isPresent()) {
                    put(upload.get());
                    missing.remove(part);
                }
            }
        }
    }

    /** Rebuilds and uploads an index, after downloading all of its objects. Returns false if they do not produce the listed index. */
    public boolean restoreIndex(TieredObject index) throws InterruptedException {
        List<Stored> stored = list(each -> each.name().from() >= index.from()
                && each.name().end() <= index.end()
                && each.name().number() < index.number());
        List<TieredObject> objects = new ArrayList<>();
        while (objects.size() < index.objects()) {
            long from = objects.isEmpty() ? index.from() : objects.getLast().end();
            // Failed uploads and merged objects are older than the object that replaced them.
            Optional<Stored> latest = stored.stream()
                    .filter(each -> each.name().from() == from)
                    .max(Comparator.comparing(
                            Stored::name,
                            Comparator.comparingLong(ObjectName::number)
                                    .thenComparingLong(ObjectName::term)
                                    .thenComparingLong(ObjectName::end)));
            Optional<ObjectContent> content = latest.isEmpty() ? Optional.empty() : download(latest.get());
            if (content.isEmpty()) {
                return false;
            }
            objects.add(content.get().object());
        }
        Upload upload = ObjectFormat.index(log, objects, index.term(), index.number());
        if (!upload.object().equals(index)) {
            return false;
        }
        put(upload);
        return true;
    }

    private void put(Upload upload) throws InterruptedException {
        store.put(upload);
        store.verify(log, upload.object());
        LOG.log(
                System.Logger.Level.WARNING,
                "Rebuilt missing or damaged object {0} from other objects",
                log.keyOf(upload.object()));
    }

    private List<Stored> list(Predicate<Stored> isWanted) throws InterruptedException {
        return store.meter().count(StoreMeter.Kind.LIST, () -> {
            List<Stored> found = new ArrayList<>();
            store.shared()
                    .objects()
                    .list(
                            log.prefix(),
                            listed -> ObjectName.ofKey(listed.key())
                                    .filter(name -> !name.isIndex()
                                            && listed.size() > 0
                                            && listed.size() <= MAX_OBJECT_BYTES
                                            && found.size() < MAX_CANDIDATES)
                                    .map(name -> new Stored(name, (int) listed.size()))
                                    .filter(isWanted)
                                    .ifPresent(found::add));
            return found;
        });
    }

    private Optional<ObjectContent> download(Stored object) throws InterruptedException {
        for (int attempt = 0; attempt < TierStore.READS; attempt++) {
            Optional<ObjectContent> content = store.meter()
                    .download(() -> store.shared().objects().read(log.prefix() + object.name(), 0, object.size()))
                    .flatMap(bytes -> ObjectContent.parse(log, object.name(), bytes));
            if (content.isPresent()) {
                return content;
            }
        }
        return Optional.empty();
    }
}
