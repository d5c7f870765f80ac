package io.gokafka.broker.feature.schema.state;

import io.gokafka.api.record.Record;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.api.schema.SchemaKey;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.limit.Holdings;
import io.gokafka.broker.limit.Use;
import io.gokafka.broker.state.ReplicatedState;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The registry's schemas, subjects and settings.
 *
 * <p>Threading: confined to its state machine's thread, except for {@link #published}.
 */
public final class SchemasState implements ReplicatedState {
    /** The internal topic. It has one partition. */
    public static final String TOPIC = "__schemas";

    /** What a registry holds, soft-deleted subjects and versions included. {@code schemas} counts the IDs. */
    public record Stats(int subjects, int versions, int schemas, long bytes) {}

    private record VersionKey(String subject, int version) {}

    private final NavigableMap<String, Subject> subjects = new TreeMap<>();
    private final Map<String, SchemaSettings> settings = new TreeMap<>();
    private final Map<Integer, Map<VersionKey, SchemaVersion>> versionsById = new HashMap<>();
    private final Map<VersionKey, Set<Integer>> referrers = new HashMap<>();
    private final Set<Integer> unpublished = new HashSet<>();
    private final Map<Integer, DescribeSchema.Result> published = new ConcurrentHashMap<>();
    private final Set<UUID> unpublishedGuids = new HashSet<>();
    private final Map<UUID, List<Integer>> publishedGuids = new ConcurrentHashMap<>();
    private final Holdings bytesBySubject = new Holdings();
    private SchemaIds ids = new SchemaIds();
    private int versionCount;
    private long bytes;

    /** The schemas by ID. */
    public SchemaIds ids() {
        return ids;
    }

    /** The subjects by name, including those whose versions are all soft-deleted. */
    public NavigableMap<String, Subject> subjects() {
        return Collections.unmodifiableNavigableMap(subjects);
    }

    /** A subject, even if all its versions are soft-deleted. */
    public Optional<Subject> subject(String name) {
        return Optional.ofNullable(subjects.get(name));
    }

    /** The explicit settings of this subject, or of {@link SchemaSettings#REGISTRY}. */
    public SchemaSettings settings(String subject) {
        return settings.getOrDefault(subject, SchemaSettings.NONE);
    }

    /** All explicit settings, by subject. */
    public Map<String, SchemaSettings> allSettings() {
        return Collections.unmodifiableMap(settings);
    }

    /** The versions with an ID, including soft-deleted ones. */
    public Collection<SchemaVersion> versionsOf(int id) {
        return Collections.unmodifiableCollection(
                versionsById.getOrDefault(id, Map.of()).values());
    }

    /** The versions whose schemas reference a version, including soft-deleted ones. */
    public Stream<SchemaVersion> referrersOf(SchemaVersion target) {
        return referrers.getOrDefault(keyOf(target), Set.of()).stream().flatMap(id -> versionsOf(id).stream());
    }

    /** How much the registry holds. */
    public Stats stats() {
        return new Stats(subjects.size(), versionCount, ids.count(), bytes);
    }

    /** The bytes in {@link #stats}, by team. A schema shared by several subjects counts for the first by name. */
    public Use use() {
        return Use.of(bytes, bytesBySubject::byTeam);
    }

    /** A schema as of the last {@link #publish}. Thread-safe; never waits. */
    public Optional<DescribeSchema.Result> published(SchemaKey key) {
        if (key.guid().isEmpty()) {
            return Optional.ofNullable(published.get(key.id()));
        }
        return publishedGuids.getOrDefault(key.guid().get(), List.of()).stream()
                .flatMap(id -> Stream.ofNullable(published.get(id)))
                .reduce((lowest, other) ->
                        lowest.withVersions(Stream.concat(lowest.versions().stream(), other.versions().stream())
                                .toList()));
    }

    /**
     * Makes the replayed changes visible to {@link #published}. An ID with many versions is copied once here instead of for each record.
     */
    public void publish() {
        for (int id : unpublished) {
            ids.find(id)
                    .ifPresentOrElse(
                            schema -> published.put(
                                    id,
                                    new DescribeSchema.Result(
                                            id,
                                            schema.definition(),
                                            schema.dependencies(),
                                            List.copyOf(versionsOf(id)),
                                            Optional.of(schema.guid()))),
                            () -> published.remove(id));
        }
        unpublished.clear();
        for (UUID guid : unpublishedGuids) {
            List<Integer> holders =
                    ids.withGuid(guid).stream().map(StoredSchema::id).toList();
            publishedGuids.compute(guid, (_, _) -> holders.isEmpty() ? null : holders);
        }
        unpublishedGuids.clear();
    }

    @Override
    public void replay(Record record) {
        String kind = record.keyText();
        byte[] fields = record.value();
        if (kind == null || fields == null) {
            throw new IllegalArgumentException("a record in " + TOPIC + " is missing its key or value");
        }
        apply(SchemaCodec.read(kind, fields));
    }

    private void apply(SchemaRecord record) {
        switch (record) {
            case SchemaRecord.SchemaAdded r -> add(r);
            case SchemaRecord.GuidImported r -> importGuid(r);
            case SchemaRecord.GuidRetired r -> ids.retire(r.id(), r.guid());
            case SchemaRecord.VersionAdded r -> add(r);
            case SchemaRecord.VersionsDeleted r ->
                r.versions().forEach(version -> delete(r.subject(), version, r.permanent()));
            case SchemaRecord.SettingsChanged r -> change(r.subject(), r.settings());
            case SchemaRecord.IdsUsed r -> ids.raise(r);
            case SchemaRecord.IdRetired r -> ids.retire(r.id(), r.meaning());
            case SchemaRecord.VersionUsed r ->
                subject(r.subject()).orElseThrow().used(r.version());
        }
    }

    private void add(SchemaRecord.SchemaAdded added) {
        StoredSchema schema = ids.add(added.id(), added.content(), added.guid());
        unpublishedGuids.add(schema.guid());
        referencesOf(schema)
                .forEach(target ->
                        referrers.computeIfAbsent(target, _ -> new TreeSet<>()).add(schema.id()));
        bytes += StoredSchema.bytesOf(schema.definition(), schema.dependencies().size());
    }

    private void importGuid(SchemaRecord.GuidImported imported) {
        StoredSchema schema = ids.importGuid(imported.id(), imported.guid(), imported.metadata());
        bytes += StoredSchema.bytesOf(imported.metadata());
        firstSubjectOf(schema.id())
                .ifPresent(subject -> bytesBySubject.add(subject, StoredSchema.bytesOf(imported.metadata())));
        unpublishedGuids.add(imported.guid());
        for (SchemaVersion old : List.copyOf(versionsOf(schema.id()))) {
            put(
                    subject(old.subject()).orElseThrow(),
                    schema.asVersion(old.subject(), old.version(), old.deleted(), old.registeredAt()));
        }
    }

    private void add(SchemaRecord.VersionAdded added) {
        StoredSchema schema = ids.get(added.id());
        Subject subject = subjects.computeIfAbsent(added.subject(), _ -> new Subject());
        if (subject.versions().containsKey(added.version())) {
            throw new IllegalStateException("a record adds duplicate version " + added.version() + " to a subject");
        }
        Optional<String> firstBefore = firstSubjectOf(schema.id());
        put(subject, schema.asVersion(added.subject(), added.version(), false, added.registeredAt()));
        versionCount++;
        count(added.subject(), 1);
        recount(schema, firstBefore);
    }

    /** Counts the versions or the settings that a subject has gained. */
    private void count(String subject, int change) {
        long added = change * StoredSchema.bytesOf(subject);
        bytes += added;
        bytesBySubject.add(subject, added);
    }

    /** Moves a schema's bytes to whichever subject is now its first. */
    private void recount(StoredSchema schema, Optional<String> firstBefore) {
        Optional<String> first = firstSubjectOf(schema.id());
        if (!first.equals(firstBefore)) {
            long size = StoredSchema.bytesOf(
                    schema.definition(), schema.dependencies().size());
            first.ifPresent(subject -> bytesBySubject.add(subject, size));
            firstBefore.ifPresent(subject -> bytesBySubject.add(subject, -size));
        }
    }

    private Optional<String> firstSubjectOf(int id) {
        return versionsOf(id).stream().findFirst().map(SchemaVersion::subject);
    }

    private void put(Subject subject, SchemaVersion version) {
        subject.put(version);
        versionsById
                .computeIfAbsent(
                        version.id(),
                        _ -> new TreeMap<>(
                                Comparator.comparing(VersionKey::subject).thenComparingInt(VersionKey::version)))
                .put(keyOf(version), version);
        unpublished.add(version.id());
    }

    private void delete(String name, int number, boolean permanent) {
        Subject subject = subject(name).orElseThrow();
        SchemaVersion old = Objects.requireNonNull(
                subject.versions().get(number), "a record deletes a version that does not exist");
        if (!permanent) {
            put(subject, ids.get(old.id()).asVersion(name, number, true, old.registeredAt()));
            return;
        }
        subject.remove(number);
        if (subject.versions().isEmpty()) {
            subjects.remove(name);
        }
        versionCount--;
        count(name, -1);
        unpublished.add(old.id());
        Optional<String> firstBefore = firstSubjectOf(old.id());
        Objects.requireNonNull(versionsById.get(old.id())).remove(keyOf(old));
        recount(ids.get(old.id()), firstBefore);
        if (versionsOf(old.id()).isEmpty()) {
            remove(ids.get(old.id()));
        }
    }

    private void remove(StoredSchema schema) {
        versionsById.remove(schema.id());
        ids.remove(schema);
        schema.guids().forEach(unpublishedGuids::add);
        referencesOf(schema)
                .forEach(target -> referrers.computeIfPresent(
                        target, (_, users) -> users.remove(schema.id()) && users.isEmpty() ? null : users));
        bytes -= StoredSchema.bytesOf(schema.definition(), schema.dependencies().size());
    }

    private void change(String subject, SchemaSettings changed) {
        count(subject, settings.remove(subject) == null ? 0 : -1);
        if (!changed.equals(SchemaSettings.NONE)) {
            settings.put(subject, changed);
            count(subject, 1);
        }
    }

    private static Stream<VersionKey> referencesOf(StoredSchema schema) {
        return schema.definition().references().stream().map(each -> new VersionKey(each.subject(), each.version()));
    }

    private static VersionKey keyOf(SchemaVersion version) {
        return new VersionKey(version.subject(), version.version());
    }

    @Override
    public byte[] image() {
        // Two passes, because one growing buffer would take up to three times the snapshot's size.
        byte[] end = new ByteWriter().text("").toBytes();
        AtomicInteger size = new AtomicInteger(end.length);
        describe(record -> size.addAndGet(inImage(record).length));
        ByteBuffer image = ByteBuffer.allocate(size.get());
        describe(record -> image.put(inImage(record)));
        return image.put(end).array();
    }

    private static byte[] inImage(SchemaRecord record) {
        ByteWriter fields = new ByteWriter();
        return new ByteWriter()
                .text(SchemaCodec.write(record, fields))
                .bytes(fields.toBytes())
                .toBytes();
    }

    private void describe(Consumer<SchemaRecord> out) {
        ids.describe(out);
        subjects.forEach((name, subject) -> {
            subject.versions().values().forEach(each -> {
                out.accept(new SchemaRecord.VersionAdded(name, each.version(), each.id(), each.registeredAt()));
                if (each.deleted()) {
                    out.accept(new SchemaRecord.VersionsDeleted(name, List.of(each.version()), false));
                }
            });
            out.accept(new SchemaRecord.VersionUsed(name, subject.lastVersion()));
        });
        settings.forEach((subject, set) -> out.accept(new SchemaRecord.SettingsChanged(subject, set)));
    }

    @Override
    public void restore(byte[] image) {
        unpublished.addAll(published.keySet());
        unpublishedGuids.addAll(publishedGuids.keySet());
        ids = new SchemaIds();
        subjects.clear();
        settings.clear();
        versionsById.clear();
        referrers.clear();
        versionCount = 0;
        bytes = 0;
        bytesBySubject.clear();
        if (image.length > 0) {
            ByteReader in = new ByteReader(image);
            for (String kind = in.text(); !kind.isEmpty(); kind = in.text()) {
                apply(SchemaCodec.read(kind, in.bytes()));
            }
            in.end();
        }
    }
}
