package io.gokafka.simulation.cluster;

import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.simulation.invariant.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What the registry has answered in one run, and the rules that the answers must keep. For the threads of one simulated process. */
final class SchemaLedger {
    /** What the names of the subjects begin with from which nothing is deleted. */
    static final String KEPT = "kept-";

    /** Each of these types of Avro reads the types before it. So the level BACKWARD lets a subject only move forward in this list. */
    static final List<String> WIDENING = List.of("int", "long", "float", "double");

    private final Map<Integer, String> meanings = new HashMap<>();
    private final Map<String, Integer> ids = new HashMap<>();
    private final Set<SchemaVersion> answered = new LinkedHashSet<>();

    /** A record with one field, as Avro prints it. */
    static SchemaDefinition schema(String doc, String type) {
        return new SchemaDefinition(
                SchemaDefinition.AVRO,
                "{\"type\":\"record\",\"name\":\"R\",\"doc\":\"" + doc + "\",\"fields\":[{\"name\":\"f\",\"type\":\""
                        + type + "\"}]}");
    }

    int answeredCount() {
        return answered.size();
    }

    void answered(SchemaVersion version, SchemaDefinition schema) {
        seen(version.id(), schema);
        answered.add(version);
    }

    /** An id has one meaning, and a schema has one id. */
    void seen(int id, SchemaDefinition schema) {
        String meaning = meanings.computeIfAbsent(id, _ -> schema.text());
        if (!meaning.equals(schema.text())) {
            throw new Violation("id " + id + " means " + meaning + " and " + schema.text());
        }
        int first = ids.computeIfAbsent(schema.text(), _ -> id);
        if (first != id
                && schema.text().contains("kept")) { // a late repetition may follow the deletion of another schema
            throw new Violation(schema.text() + " has the ids " + first + " and " + id);
        }
    }

    /** The registry has every answered version, and each subject's versions are compatible, distinct and without a gap. */
    void checkStored(List<ListSchemas.Entry> stored) {
        stored.forEach(each -> seen(each.version().id(), each.schema()));
        List<SchemaVersion> lost = new ArrayList<>(answered);
        stored.forEach(each -> lost.remove(each.version()));
        if (!lost.isEmpty()) {
            throw new Violation("answered registrations are lost: " + lost);
        }
        stored.stream()
                .filter(each -> each.version().subject().startsWith(KEPT))
                .collect(Collectors.groupingBy(each -> each.version().subject()))
                .values()
                .forEach(SchemaLedger::checkHistory);
    }

    private static void checkHistory(List<ListSchemas.Entry> versions) {
        Set<Integer> ids = new HashSet<>();
        for (int i = 0; i < versions.size(); i++) {
            SchemaVersion version = versions.get(i).version();
            if (version.version() != i + 1 || !ids.add(version.id())) {
                throw new Violation("a subject skips a version or has a schema twice: " + versions);
            }
            if (i > 0 && width(versions.get(i)) < width(versions.get(i - 1))) {
                throw new Violation("a version cannot read the version before it: " + versions);
            }
        }
    }

    private static int width(ListSchemas.Entry entry) {
        return IntStream.range(0, WIDENING.size())
                .filter(i -> entry.schema().text().contains('"' + WIDENING.get(i) + '"'))
                .findFirst()
                .orElseThrow();
    }
}
