package io.gokafka.broker.feature.schema.state;

import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaDependency;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** What each id means or has meant. For the state's thread. */
public final class SchemaIds {
    /** Beyond this, the lowest retired ids are forgotten. Replicas must agree on the number, so another one needs a new feature level. */
    private static final int MOST_RETIRED = 50_000;

    /** In the order of their creation, so a schema comes after its references. */
    private final Map<Integer, StoredSchema> schemas = new LinkedHashMap<>();

    /** An import can give one meaning several ids. */
    private final Map<String, NavigableSet<Integer>> byMeaning = new HashMap<>();

    private final NavigableMap<Integer, String> retired = new TreeMap<>();
    private SchemaRecord.IdsUsed used = new SchemaRecord.IdsUsed(0, 0, 0);

    SchemaIds() {}

    /** The schema of an id. */
    public Optional<StoredSchema> find(int id) {
        return Optional.ofNullable(schemas.get(id));
    }

    /** The schema of an id that a version or a reference names. */
    public StoredSchema get(int id) {
        return find(id).orElseThrow(() -> new IllegalStateException("the registry lacks schema " + id));
    }

    /** The lowest id that has this {@linkplain SchemaContent#meaning meaning}. */
    public Optional<StoredSchema> withMeaning(String meaning) {
        return Optional.ofNullable(byMeaning.get(meaning)).map(ids -> get(ids.first()));
    }

    /** Whether an id that has no schema can get this meaning: the id is known never to have had another one. */
    public boolean mayMean(int id, String meaning) {
        String before = retired.get(id);
        return before == null ? id > used.forgottenUpTo() : before.equals(meaning);
    }

    /** The counters. */
    public SchemaRecord.IdsUsed used() {
        return used;
    }

    /** The direct and indirect references of a schema. Of several references with one name, the first counts. */
    public List<SchemaDependency> dependencies(List<SchemaDefinition.Reference> references, List<Integer> ids) {
        Map<String, SchemaDependency> byName = new LinkedHashMap<>();
        for (int i = 0; i < references.size(); i++) {
            StoredSchema target = get(ids.get(i));
            target.dependencies()
                    .forEach(each -> byName.putIfAbsent(each.reference().name(), each));
            byName.putIfAbsent(
                    references.get(i).name(),
                    new SchemaDependency(references.get(i), target.id(), target.definition()));
        }
        return List.copyOf(byName.values());
    }

    int count() {
        return schemas.size();
    }

    StoredSchema add(int id, SchemaContent content) {
        String meaning = content.meaning();
        if (schemas.containsKey(id) || !retired.getOrDefault(id, meaning).equals(meaning)) {
            throw new IllegalStateException("a record gives schema id " + id + " a second meaning");
        }
        StoredSchema schema = new StoredSchema(
                id, content, meaning, dependencies(content.definition().references(), content.referenceIds()));
        schemas.put(id, schema);
        retired.remove(id);
        byMeaning.computeIfAbsent(meaning, _ -> new TreeSet<>()).add(id);
        raise(new SchemaRecord.IdsUsed(id, 0, 0));
        return schema;
    }

    void remove(StoredSchema schema) {
        schemas.remove(schema.id());
        byMeaning.computeIfPresent(schema.meaning(), (_, ids) -> ids.remove(schema.id()) && ids.isEmpty() ? null : ids);
        retire(schema.id(), schema.meaning());
    }

    void retire(int id, String meaning) {
        retired.put(id, meaning);
        if (retired.size() > MOST_RETIRED) {
            raise(new SchemaRecord.IdsUsed(0, 0, retired.pollFirstEntry().getKey()));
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
        schemas.forEach((id, schema) -> out.accept(new SchemaRecord.SchemaAdded(id, schema.content())));
    }
}
