package io.gokafka.cli.schema;

import io.gokafka.api.request.AlterSchemaConfig;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaMode;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.client.Schemas;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Copies settings during an import, and keeps a subject in {@code IMPORT} mode while it is being changed. The global mode is untouched, so
 * other subjects work as usual and a read-only registry can be imported into. Not thread-safe.
 */
final class ImportedSettings {
    private final Schemas target;
    private final boolean isDryRun;
    private final Consumer<String> problems;

    /** The subjects that this import has put into {@code IMPORT} mode, with their previous settings. */
    private final Map<String, SchemaSettings> before = new HashMap<>();

    private int changed;

    ImportedSettings(Schemas target, boolean isDryRun, Consumer<String> problems) {
        this.target = target;
        this.isDryRun = isDryRun;
        this.problems = problems;
    }

    boolean hasBegun() {
        return !before.isEmpty();
    }

    int changed() {
        return changed;
    }

    /** Lets a subject accept explicit IDs and versions until {@link #copy} is called. */
    void beginImport(String subject) {
        if (!before.containsKey(subject)) {
            SchemaSettings own = target.settings(subject).own();
            target.setMode(subject, Optional.of(SchemaMode.IMPORT), true);
            before.put(subject, own);
        }
    }

    /** Applies the source's settings and ends {@code IMPORT} mode, even if an interrupted import left it on. */
    void copy(String subject, SchemaSettings wanted) {
        boolean isRegistry = subject.equals(SchemaSettings.REGISTRY);
        try {
            SchemaSettings own = target.settings(subject).own();
            copyConfig(subject, wanted, own, isRegistry);
            if (!isRegistry) {
                copyMode(
                        subject,
                        wanted.mode(),
                        before.getOrDefault(subject, own).mode());
            }
        } catch (RequestException e) {
            if (!RegistryImport.REJECTIONS.contains(e.code())) {
                throw e;
            }
            problems.accept("settings for " + (isRegistry ? "the registry" : subject) + ": " + e.getMessage());
        }
    }

    private void copyConfig(String subject, SchemaSettings wanted, SchemaSettings own, boolean isRegistry) {
        SchemaSettings now = isRegistry ? inEffect() : own;
        AlterSchemaConfig change = new AlterSchemaConfig(
                subject,
                wanted.compatibility().filter(_ -> !wanted.compatibility().equals(now.compatibility())),
                wanted.normalize().filter(_ -> !wanted.normalize().equals(now.normalize())),
                false);
        int count = (change.compatibility().isPresent() ? 1 : 0)
                + (change.normalize().isPresent() ? 1 : 0);
        if (count > 0 && !isDryRun) {
            if (!isRegistry) {
                beginImport(subject);
            }
            target.alter(change);
        }
        changed += count;
    }

    /** A source reports its defaults as global settings. */
    private SchemaSettings inEffect() {
        var registry = target.settings(SchemaSettings.REGISTRY);
        return new SchemaSettings(
                Optional.of(registry.compatibility()), Optional.of(registry.normalize()), Optional.empty());
    }

    private void copyMode(String subject, Optional<SchemaMode> wanted, Optional<SchemaMode> earlier) {
        Optional<SchemaMode> kept = earlier.filter(mode -> mode != SchemaMode.IMPORT);
        Optional<SchemaMode> mode = wanted.or(() -> kept);
        if (!isDryRun && (before.containsKey(subject) || !mode.equals(earlier))) {
            target.setMode(subject, mode, false);
        }
        changed += mode.equals(kept) ? 0 : 1;
    }
}
