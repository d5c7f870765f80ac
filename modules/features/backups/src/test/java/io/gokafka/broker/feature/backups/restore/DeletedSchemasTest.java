package io.gokafka.broker.feature.backups.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.feature.contract.RegistryContent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A version is written as {@code NUMBER:ID}. A negative ID stands for a softly deleted version. */
final class DeletedSchemasTest {
    private static RegistryContent registry(String versions) {
        List<ListSchemas.Entry> entries = Stream.of(versions.split(" ", -1))
                .filter(each -> !each.isEmpty())
                .map(each -> {
                    String[] parts = each.split(":", 2);
                    int id = Integer.parseInt(parts[1]);
                    return new ListSchemas.Entry(
                            new SchemaVersion(
                                    "orders-value",
                                    Integer.parseInt(parts[0]),
                                    Math.abs(id),
                                    SchemaDefinition.AVRO,
                                    id < 0,
                                    0,
                                    Optional.empty()),
                            new SchemaDefinition(SchemaDefinition.AVRO, "\"int\""));
                })
                .toList();
        return new RegistryContent("", 100, entries, Map.of(), 0, true, List.of());
    }

    private static String plan(String stored, String here) {
        return new DeletedSchemas(registry(stored), registry(here), new Notes())
                .plan(_ -> true).stream()
                        .flatMap(content -> content.versions().stream())
                        .map(ListSchemas.Entry::version)
                        .map(v -> v.version() + ":" + (v.deleted() ? -v.id() : v.id()))
                        .collect(Collectors.joining(" "));
    }

    /** Also after an import that has stopped at any version. */
    private static void assertPlan(String stored, String here, String... added) {
        List<String> steps = List.of(added);
        for (int done = 0; done <= steps.size(); done++) {
            assertEquals(
                    String.join(" ", steps.subList(done, steps.size())),
                    plan(stored, here + " " + String.join(" ", steps.subList(0, done))));
        }
    }

    @Test
    void aPermanentlyDeletedSubjectComesBackAsItWas() {
        assertPlan("1:7 2:-8 3:9", "", "1:7", "2:-8", "3:9");
    }

    @Test
    void aSoftlyDeletedSubjectGetsItsIdsUnderNewNumbers() {
        assertPlan("1:7 2:8", "1:-7 2:-8", "3:7", "4:8");
    }

    @Test
    void aSchemaThatWasRegisteredMeanwhileStaysTheLatest() {
        assertPlan("1:7", "1:9", "2:7", "3:9");
        assertPlan("1:7 2:8", "1:9", "2:8", "3:7", "4:9");
        assertPlan("1:7 2:8", "1:-7 2:-8 3:8", "4:7", "5:8");
    }

    @Test
    void aLiveSubjectKeepsItsWithdrawnAndItsNewVersions() {
        assertPlan("1:7 2:8", "1:7 2:-8");
        assertPlan("1:7 2:8", "1:7 2:8 3:9");
        assertPlan("1:7 2:8", "1:7 2:-8 3:9 4:8");
    }
}
