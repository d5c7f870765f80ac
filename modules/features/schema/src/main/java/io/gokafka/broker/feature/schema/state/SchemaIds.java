package io.gokafka.broker.feature.schema.state;

import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaDependency;
import io.gokafka.api.request.SchemaMetadata;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** What each ID and each GUID means or has meant. Confined to the state's thread. */
public final class SchemaIds {
    /** Beyond this, the lowest retired IDs are forgotten. Replicas must agree on the number, so changing it needs a new feature level. */
    private static final int MAX_RETIRED = 50_000;

    /** In creation order, so a schema comes after its references. */
    private final Map<Integer, StoredSchema> schemas = new LinkedHashMap<>();

    /** An import can give one meaning several IDs. */
    private final Map<String, NavigableSet<Integer>> byMeaning = new HashMap<>();

    private final NavigableMap<Integer, String> retired = new TreeMap<>();

    /** The IDs of each GUID, also the retired IDs of a stored GUID. An import can give one GUID several IDs. */
    private final Map<UUID, NavigableSet<Integer>> byGuid = new HashMap<>();

    /** A derived GUID needs no entry, as no other schema derives the same GUID. */
    private final Map<Integer, UUID> retiredGuids = new TreeMap<>();

    private SchemaRecord.IdsUsed used = new SchemaRecord.IdsUsed(0, 0, 0);

    SchemaIds() {}

    /** The schema of an ID. */
    public Optional<StoredSchema> find(int id) {
        return Optional.ofNullable(schemas.get(id));
    }

    /** The schema of an ID that a version or a reference names. */
    public StoredSchema get(int id) {
        return find(id).orElseThrow(() -> new IllegalStateException("schema " + id + " is missing from the registry"));
    }

    /** The lowest ID with this {@linkplain SchemaContent#meaning meaning}. */
    public Optional<StoredSchema> withMeaning(String meaning) {
        return Optional.ofNullable(byMeaning.get(meaning)).map(ids -> get(ids.first()));
    }

    /** Whether an unused ID can take this meaning, because it is known never to have had another. */
    public boolean mayMean(int id, String meaning) {
        String before = retired.get(id);
        return before == null ? id > used.forgottenUpTo() : before.equals(meaning);
    }

    /** The schemas with a GUID, lowest ID first. */
    public List<StoredSchema> withGuid(UUID guid) {
        return idsOf(guid).flatMap(id -> find(id).stream()).toList();
    }

    /** An ID under which a GUID refers, or once referred, to a different schema. */
    public Optional<Integer> otherUseOf(UUID guid, SchemaContent content) {
        return idsOf(guid)
                .filter(id -> !find(id).map(stored -> stored.content().matches(content, true)
                                && (stored.derivedGuid().equals(Optional.of(guid))
                                        || stored.content().metadata().equals(content.metadata())))
                        .orElseGet(() -> content.meaning().equals(retired.get(id))))
                .findFirst();
    }

    private Stream<Integer> idsOf(UUID guid) {
        return byGuid.getOrDefault(guid, Collections.emptyNavigableSet()).stream();
    }

    /** The counters. */
    public SchemaRecord.IdsUsed used() {
        return used;
    }

    /** A schema's direct and indirect references. If several have the same name, the first wins. */
    public List<SchemaDependency> dependencies(List<SchemaDefinition.Reference> references, List<Integer> ids) {
        Map<String, SchemaDependency> byName = new LinkedHashMap<>();
        for (int i = 0; i < references.size(); i++) {
            StoredSchema target = get(ids.get(i));
            target.dependencies()
                    .forEach(each -> byName.putIfAbsent(each.reference().name(), each));
            byName.putIfAbsent(
                    references.get(i).name(),
                    new SchemaDependency(
                            references.get(i), target.id(), target.definition().withMetadata(SchemaMetadata.NONE)));
        }
        return List.copyOf(byName.values());
    }

    int count() {
        return schemas.size();
    }

    StoredSchema add(int id, SchemaContent content, Optional<UUID> guid) {
        String meaning = content.meaning();
        if (schemas.containsKey(id) || !retired.getOrDefault(id, meaning).equals(meaning)) {
            throw new IllegalStateException("a record reuses schema ID " + id + " for a different schema");
        }
        StoredSchema schema = new StoredSchema(
                id,
                content,
                meaning,
                dependencies(content.definition().references(), content.referenceIds()),
                guid.isPresent() ? Optional.empty() : Optional.of(content.derivedGuid()),
                guid);
        forget(id);
        put(schema);
        raise(new SchemaRecord.IdsUsed(id, 0, 0));
        return schema;
    }

    /** The schema keeps its position in the order. */
    StoredSchema importGuid(int id, UUID guid, SchemaMetadata metadata) {
        StoredSchema before = get(id);
        if (before.storedGuid().isPresent()) {
            throw new IllegalStateException("a record assigns a second GUID to schema ID " + id);
        }
        SchemaContent content = before.content().withMetadata(metadata);
        StoredSchema after = new StoredSchema(
                id, content, content.meaning(), before.dependencies(), before.derivedGuid(), Optional.of(guid));
        unlink(byMeaning, before.meaning(), id);
        put(after);
        return after;
    }

    private void put(StoredSchema schema) {
        schemas.put(schema.id(), schema);
        link(byMeaning, schema.meaning(), schema.id());
        schema.guids().forEach(guid -> link(byGuid, guid, schema.id()));
    }

    private static <K> void link(Map<K, NavigableSet<Integer>> index, K key, int id) {
        index.computeIfAbsent(key, _ -> new TreeSet<>()).add(id);
    }

    private static <K> void unlink(Map<K, NavigableSet<Integer>> index, K key, int id) {
        index.computeIfPresent(key, (_, ids) -> ids.remove(id) && ids.isEmpty() ? null : ids);
    }

    void remove(StoredSchema schema) {
        schemas.remove(schema.id());
        unlink(byMeaning, schema.meaning(), schema.id());
        schema.guids().forEach(guid -> unlink(byGuid, guid, schema.id()));
        schema.storedGuid().ifPresent(guid -> retire(schema.id(), guid));
        retire(schema.id(), schema.meaning());
    }

    void retire(int id, UUID guid) {
        retiredGuids.put(id, guid);
        link(byGuid, guid, id);
    }

    private void forget(int id) {
        retired.remove(id);
        Optional.ofNullable(retiredGuids.remove(id)).ifPresent(guid -> unlink(byGuid, guid, id));
    }

    void retire(int id, String meaning) {
        retired.put(id, meaning);
        if (retired.size() > MAX_RETIRED) {
            int lowest = retired.firstKey();
            forget(lowest);
            raise(new SchemaRecord.IdsUsed(0, 0, lowest));
        }
    }

    void raise(SchemaRecord.IdsUsed to) {
        used = new SchemaRecord.IdsUsed(
                Math.max(used.lastId(), to.lastId()),
                Math.max(used.recoveries(), to.recoveries()),
                Math.max(used.forgottenUpTo(), to.forgottenUpTo()));
    }

    void describe(Consumer<SchemaRecord> out) {
        out.accept(used);
        retired.forEach((id, meaning) -> out.accept(new SchemaRecord.IdRetired(id, meaning)));
        retiredGuids.forEach((id, guid) -> out.accept(new SchemaRecord.GuidRetired(id, guid)));
        schemas.forEach((id, schema) -> {
            if (schema.derivedGuid().isEmpty()) {
                out.accept(new SchemaRecord.SchemaAdded(id, schema.content(), schema.storedGuid()));
                return;
            }
            out.accept(new SchemaRecord.SchemaAdded(
                    id, schema.content().withMetadata(SchemaMetadata.NONE), Optional.empty()));
            schema.storedGuid()
                    .ifPresent(guid -> out.accept(new SchemaRecord.GuidImported(
                            id, guid, schema.content().metadata())));
        });
    }
}
