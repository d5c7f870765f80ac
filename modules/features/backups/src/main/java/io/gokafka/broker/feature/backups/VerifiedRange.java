package io.gokafka.broker.feature.backups;

import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.LogObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Selects the objects that one verification request reads. Data objects are numbered across the whole backup. Not thread-safe; blocks. */
final class VerifiedRange {
    /** The approximate limits for one request. */
    private static final long BYTES_AT_ONCE = 128 << 20;

    private static final int OBJECTS_AT_ONCE = 200;

    private final Archive archive;
    private final long from;
    private final List<LogObject> objects = new ArrayList<>();
    private long next;
    private long bytesBeforeNext;

    VerifiedRange(Archive archive, long from) {
        this.archive = archive;
        this.from = from;
    }

    /** Adds entries until the range is full. */
    void add(List<LogObject> entries) throws InterruptedException {
        for (LogObject entry : entries) {
            if (objects.size() == OBJECTS_AT_ONCE || LogObject.bytesOf(objects) >= BYTES_AT_ONCE) {
                return;
            }
            boolean isWanted = next + entry.count() > from;
            Optional<List<LogObject>> below = isWanted && entry.isList()
                    ? archive.findEntries(entry).filter(all -> LogObject.countOf(all) == entry.count())
                    : Optional.empty();
            if (below.isPresent()) {
                add(below.get());
                continue;
            }
            if (isWanted) {
                objects.add(entry);
            }
            next += entry.count();
            bytesBeforeNext += entry.bytes();
        }
    }

    /** The data objects, plus any unreadable lists. */
    List<LogObject> objects() {
        return objects;
    }

    int next() {
        return Math.toIntExact(next);
    }

    long bytesBeforeNext() {
        return bytesBeforeNext;
    }
}
