package io.gokafka.cli.schema;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindSchemaVersion;
import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaMetadata;
import io.gokafka.broker.registry.OtherRegistry;
import io.gokafka.broker.registry.OtherRegistry.Version;
import io.gokafka.broker.registry.ReferenceOrder;
import io.gokafka.client.Schemas;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Copies another registry into this one. It never overwrites a schema and copies only what is missing, so it can be rerun. A version that
 * cannot be copied is reported, along with those that reference it. Single use, and not thread-safe.
 */
public final class RegistryImport {
    /** Errors that affect only one version or setting. Any other ends the import. */
    static final Set<ErrorCode> REJECTIONS = Set.of(
            ErrorCode.INVALID_REQUEST,
            ErrorCode.INVALID_SUBJECT,
            ErrorCode.INVALID_SCHEMA,
            ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED,
            ErrorCode.SCHEMA_REFERENCED,
            ErrorCode.SUBJECT_DENIED);

    private final Schemas target;
    private final OtherRegistry source;
    private final boolean isDryRun;
    private final ImportedSettings settings;
    private final Map<SchemaName.Version, ListSchemas.Entry> hereByName = new HashMap<>();
    private final Map<Integer, ListSchemas.Entry> hereById = new HashMap<>();

    /** The versions that match the source. */
    private final Set<SchemaName.Version> copied = new HashSet<>();

    private final List<String> problems = new ArrayList<>();

    private int imported;
    private int deleted;

    /** A dry run changes nothing, and does not detect schemas that this registry cannot parse. */
    public RegistryImport(Schemas target, OtherRegistry source, boolean isDryRun) {
        this.target = target;
        this.source = source;
        this.isDryRun = isDryRun;
        settings = new ImportedSettings(target, isDryRun, problems::add);
    }

    /** Imports the versions, then their soft deletions, then the settings. */
    public ImportReport run() {
        for (ListSchemas.Entry entry : target.all("", true)) {
            hereByName.put(
                    new SchemaName.Version(
                            entry.version().subject(), entry.version().version()),
                    entry);
            hereById.put(entry.version().id(), entry);
        }
        List<Version> ordered = ReferenceOrder.of(source.versions(), Version::entry);
        for (Version version : ordered) {
            attempt(version, () -> copy(version));
        }
        for (Version version : ordered.reversed()) {
            attempt(version, () -> deleteIfDeleted(version));
        }
        source.settings().forEach(settings::copy);
        source.unread()
                .forEach(name -> problems.add(name + ": the source lists it but then reports it as not found."
                        + " Rerun the import; if the problem persists, check that any proxy forwards %2F unchanged"));
        if (source.hidesSubjects()) {
            problems.add("the source hides subjects that these credentials may not read."
                    + " To import those too, rerun the import with credentials that can read all subjects");
        }
        return new ImportReport(
                imported, copied.size() - imported, deleted, settings.changed(), source.notes(), List.copyOf(problems));
    }

    /** Whether this import has put a subject into {@code IMPORT} mode. */
    public boolean hasBegun() {
        return settings.hasBegun();
    }

    private static SchemaName.Version nameOf(Version version) {
        return new SchemaName.Version(version.subject(), version.version());
    }

    private void attempt(Version version, Runnable step) {
        try {
            step.run();
        } catch (RequestException e) {
            if (!REJECTIONS.contains(e.code())) {
                throw e;
            }
            problems.add(version + " (ID " + version.id() + "): " + e.getMessage());
        }
    }

    private void copy(Version version) {
        Optional<String> obstacle = obstacle(version);
        if (obstacle.isPresent()) {
            problems.add(version + " (ID " + version.id() + "): " + obstacle.get());
            return;
        }
        ListSchemas.Entry here = hereByName.get(nameOf(version));
        if (!isDryRun && (here == null || lacksGuidOrMetadata(here, version))) {
            settings.beginImport(version.subject());
            register(version);
        }
        imported += here == null ? 1 : 0;
        copied.add(nameOf(version));
    }

    /** Versions that old releases imported are stored without either. */
    private static boolean lacksGuidOrMetadata(ListSchemas.Entry here, Version version) {
        SchemaMetadata metadata = version.schema().metadata();
        return (version.guid().isPresent()
                        && !version.guid().equals(here.version().guid()))
                || (!metadata.isEmpty() && !metadata.equals(here.schema().metadata()));
    }

    private void register(Version version) {
        var _ = target.register(new RegisterSchema(
                version.subject(), version.schema(), false, version.id(), version.version(), version.guid()));
    }

    private Optional<String> obstacle(Version version) {
        if (version.id() < 1 || version.version() < 1) {
            return Optional.of("IDs and versions must be at least 1 in this registry");
        }
        for (SchemaDefinition.Reference reference : version.schema().references()) {
            // If that version was not copied, the reference would resolve to a different schema than at the source.
            if (!copied.contains(new SchemaName.Version(reference.subject(), reference.version()))) {
                return Optional.of("it references " + reference.subject() + "@" + reference.version()
                        + ", which was not imported");
            }
        }
        ListSchemas.Entry sameName = hereByName.get(nameOf(version));
        if (sameName != null && sameName.version().id() != version.id()) {
            return Optional.of(
                    "this version already has ID " + sameName.version().id() + " in this registry");
        }
        return Optional.ofNullable(hereById.get(version.id()))
                .filter(here -> !isSame(
                        here, version.schema().withMetadata(here.schema().metadata())))
                .map(here -> "this ID is already used by a different schema in this registry, "
                        + here.version().subject() + "@" + here.version().version());
    }

    /** Registries format the same schema differently, so if the texts differ, this registry decides. */
    private boolean isSame(ListSchemas.Entry here, SchemaDefinition schema) {
        if (here.schema().equals(schema)) {
            return true;
        }
        try {
            return target.find(new FindSchemaVersion(here.version().subject(), schema, false, true))
                    .schema()
                    .equals(here.schema());
        } catch (RequestException e) {
            if (e.code() != ErrorCode.UNKNOWN_SCHEMA && e.code() != ErrorCode.INVALID_SCHEMA) {
                throw e;
            }
            return false;
        }
    }

    private void deleteIfDeleted(Version version) {
        ListSchemas.Entry before = hereByName.get(nameOf(version));
        if (version.deleted()
                && copied.contains(nameOf(version))
                && (before == null || !before.version().deleted())) {
            if (!isDryRun) {
                settings.beginImport(version.subject());
                target.deleteVersion(version.subject(), version.version(), false);
            }
            deleted++;
        }
    }
}
