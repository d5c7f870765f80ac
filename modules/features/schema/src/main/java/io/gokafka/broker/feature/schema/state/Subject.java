package io.gokafka.broker.feature.schema.state;

import io.gokafka.api.request.SchemaVersion;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A subject's versions, including soft-deleted ones. There is always at least one. Confined to the state's thread. */
public final class Subject {
    private final NavigableMap<Integer, SchemaVersion> versions = new TreeMap<>();
    private int liveCount;
    private int lastVersion;

    Subject() {}

    /** The versions, by number. */
    public NavigableMap<Integer, SchemaVersion> versions() {
        return Collections.unmodifiableNavigableMap(versions);
    }

    /** The versions, newest first. */
    public Stream<SchemaVersion> newestFirst(boolean includeDeleted) {
        return versions.descendingMap().values().stream().filter(each -> includeDeleted || !each.deleted());
    }

    /** How many versions there are. */
    public int count(boolean includeDeleted) {
        return includeDeleted ? versions.size() : liveCount;
    }

    /** The highest version that is not deleted or, if all are, the highest deleted one. */
    public SchemaVersion latest() {
        return newestFirst(liveCount == 0).findFirst().orElseThrow();
    }

    /** The highest version number ever used. */
    public int lastVersion() {
        return lastVersion;
    }

    void put(SchemaVersion version) {
        remove(version.version());
        versions.put(version.version(), version);
        liveCount += version.deleted() ? 0 : 1;
        used(version.version());
    }

    void remove(int version) {
        SchemaVersion removed = versions.remove(version);
        liveCount -= removed == null || removed.deleted() ? 0 : 1;
    }

    void used(int version) {
        lastVersion = Math.max(lastVersion, version);
    }
}
