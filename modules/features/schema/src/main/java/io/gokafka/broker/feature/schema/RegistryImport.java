package io.gokafka.broker.feature.schema;

import io.gokafka.api.request.CompatibilityLevel;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListSchemas.Entry;
import io.gokafka.api.request.ListSchemas.Position;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaMode;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.feature.contract.RegistryContent;
import io.gokafka.broker.feature.schema.decision.IdGap;
import io.gokafka.broker.feature.schema.decision.Subjects;
import io.gokafka.broker.registry.ReferenceOrder;
import io.gokafka.broker.transfer.Finding;
import io.gokafka.broker.transfer.ImportReport;
import io.gokafka.broker.transfer.ImportTerms;
import io.gokafka.broker.transfer.MarkedChanges;
import io.gokafka.broker.transfer.Marks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes this registry follow another. It checks for conflicts first, imports nothing while there are any, and never changes what an ID
 * means. Single-threaded and single use.
 */
final class RegistryImport {
    private static final String CLASH =
            "Schemas conflict. Permanently delete these versions on this cluster, or skip schemas with --no-schemas";

    private static final String REPLACED = ".replaced";

    /** Runs a step on the registry's leader. Throws {@link RequestException}. */
    interface Leader {
        void make(RegistryChange change) throws InterruptedException;
    }

    private final RegistryContent there;
    private final RegistryContent here;
    private final ImportTerms terms;
    private final Leader leader;
    private final Set<String> equal;
    private final List<Entry> wanted;
    private final Map<Position, Entry> thereByName = new HashMap<>();
    private final Map<Position, Entry> hereByName = new HashMap<>();
    private final Map<Integer, Entry> hereById = new HashMap<>();
    private final List<Finding> findings = new ArrayList<>();

    /** The source's versions that are stored under another name. */
    private final Set<Position> setAside = new HashSet<>();

    /** {@code equal} caches the versions that were found equal; see {@link #digest}. */
    RegistryImport(RegistryContent there, RegistryContent here, ImportTerms terms, Leader leader, Set<String> equal) {
        this.there = there;
        this.here = here;
        this.terms = terms;
        this.leader = leader;
        this.equal = equal;
        this.wanted = ReferenceOrder.of(there.versions(), entry -> entry);
        wanted.forEach(entry -> thereByName.put(entry.position(), entry));
        for (Entry entry : here.versions()) {
            hereByName.put(entry.position(), entry);
            hereById.put(entry.version().id(), entry);
        }
    }

    ImportReport run() throws InterruptedException {
        noteWhatIsLeftOut();
        List<Entry> replaced =
                here.versions().stream().filter(this::isReplaceable).toList();
        for (Entry entry : wanted) {
            findClash(entry);
        }
        if (findings.stream().noneMatch(finding -> finding.kind() == Finding.Kind.OBSTACLE)) {
            for (Entry entry : replaced) {
                replace(entry);
            }
            addVersions();
            deleteSoftly();
            copySettings();
        }
        return new ImportReport(wanted.size(), findings);
    }

    private void noteWhatIsLeftOut() {
        there.notes().forEach(note -> add(Finding.Kind.NOTE, note.replaceFirst("\\.$", ""), ""));
        if (there.unread() > 0) {
            add(
                    Finding.Kind.MISSING,
                    "The source did not return all of its schemas. Allow the link's user to read all subjects, or skip schemas with --no-schemas",
                    "");
        }
        Set<Integer> ids = wanted.stream().map(entry -> entry.version().id()).collect(Collectors.toSet());
        here.versions().stream()
                .filter(entry -> !ids.isEmpty() && entry.version().id() < (long) there.lastId() + IdGap.DISTANCE)
                .filter(entry -> !ids.contains(entry.version().id()) && !isCopied(entry))
                .forEach(entry -> add(
                        Finding.Kind.NOTE,
                        "These versions have IDs that the source's registry may have assigned, or may later assign, to other schemas",
                        name(entry)));
    }

    /** Whether the source has reused an imported version's number for another schema, and no reference names that number. */
    private boolean isReplaceable(Entry entry) {
        Entry other = thereByName.get(entry.position());
        return other != null
                && other.version().id() != entry.version().id()
                && isCopied(entry)
                && Stream.concat(
                                here.versions().stream(), terms.promoted().isEmpty() ? Stream.empty() : wanted.stream())
                        .flatMap(RegistryImport::references)
                        .noneMatch(entry.position()::equals);
    }

    /**
     * Mirrored records may use both IDs. The source's schema gets the version number, unless a promoted topic may be using that version.
     */
    private void replace(Entry own) throws InterruptedException {
        Entry theirs = Objects.requireNonNull(thereByName.get(own.position()));
        if (!terms.promoted().isEmpty()) {
            setAside.add(own.position());
            if (hereById.containsKey(theirs.version().id()) || addAside(theirs)) {
                add(
                        Finding.Kind.NOTE,
                        "These versions were replaced in the source but are kept on this cluster because promoted topics may use them",
                        name(own));
            }
        } else if (addAside(own) && make(new RegistryChange.Delete(own, true), own, Finding.Kind.OBSTACLE)) {
            hereByName.remove(own.position());
            terms.marks().change(List.of(), terms.isDryRun() ? List.of() : List.of(mark(own)));
        }
    }

    /** Keeps a schema readable by its ID, as a deleted version of another subject. */
    private boolean addAside(Entry entry) throws InterruptedException {
        SchemaVersion v = entry.version();
        Entry aside = new Entry(
                new SchemaVersion(v.subject() + REPLACED, v.id(), v.id(), v.type(), false, v.registeredAt(), v.guid()),
                entry.schema());
        if (!terms.isDryRun()) {
            terms.marks().change(List.of(mark(aside)), List.of());
        }
        return make(new RegistryChange.Add(aside, false), entry, Finding.Kind.OBSTACLE)
                && make(new RegistryChange.Delete(aside, false), entry, Finding.Kind.OBSTACLE);
    }

    private void findClash(Entry entry) throws InterruptedException {
        int id = entry.version().id();
        Entry sameName = hereByName.get(entry.position());
        Entry sameId = hereById.get(id);
        if (sameName != null && sameName.version().id() != id) {
            if (!isReplaceable(sameName)) {
                add(Finding.Kind.OBSTACLE, CLASH, name(sameName) + " has ID " + id + " in the source");
            }
            // Any other conflict on this ID is rejected when the version is added.
        } else if (sameId != null && !references(entry).allMatch(this::isHere)) {
            noteIdClash(entry, sameId);
        } else if (id <= here.lastId()
                && !isKnownEqual(entry)
                && references(entry).allMatch(this::isHere)) {
            try {
                leader.make(new RegistryChange.Add(entry, true));
            } catch (RequestException e) {
                requireRejection(e);
                if (sameId != null) {
                    noteIdClash(entry, sameId);
                } else if (e.code() == ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED) {
                    refused(Finding.Kind.OBSTACLE, entry, e);
                }
            }
        }
    }

    /** A deleted ID keeps its meaning, so deleting does not help here. */
    private void noteIdClash(Entry entry, Entry sameId) {
        add(
                Finding.Kind.OBSTACLE,
                "Schema IDs conflict, and an ID cannot be reused. Link to a cluster whose registry does not use these IDs, or skip schemas with --no-schemas",
                "ID " + entry.version().id() + " is " + label(entry) + " in the source but " + label(sameId)
                        + " on this cluster");
    }

    private void addVersions() throws InterruptedException {
        if (!terms.isDryRun()) {
            terms.marks().change(wanted.stream().map(RegistryImport::mark).toList(), List.of());
        }
        for (Entry entry : wanted) {
            boolean isPresent = isHere(entry.position());
            if (setAside.contains(entry.position()) || (isPresent && (isKnownEqual(entry) || terms.isDryRun()))) {
                continue;
            }
            // A version with this name but another ID would not be the schema that the source means.
            if (!references(entry).allMatch(this::isHere)) {
                add(
                        Finding.Kind.MISSING,
                        "These schemas were not copied because their references were not copied",
                        name(entry));
            } else if (make(new RegistryChange.Add(entry, false), entry, Finding.Kind.OBSTACLE)) {
                hereByName.putIfAbsent(entry.position(), live(entry));
                if (isPresent) {
                    equal.add(digest(entry));
                }
            }
        }
    }

    /** A version that the source has deleted stays readable by ID, because mirrored records may use it. */
    private void deleteSoftly() throws InterruptedException {
        List<Entry> all = hereByName.values().stream()
                .sorted(Comparator.comparingInt(entry -> entry.version().version()))
                .toList();
        for (Entry entry : ReferenceOrder.of(all, each -> each).reversed()) {
            Entry other = thereByName.get(entry.position());
            boolean isDeleted =
                    other == null ? there.isComplete() : other.version().deleted();
            if (isDeleted && !entry.version().deleted() && isCopied(entry)) {
                if (terms.promoted().isEmpty()) {
                    var _ = make(new RegistryChange.Delete(entry, false), entry, Finding.Kind.NOTE);
                } else {
                    add(
                            Finding.Kind.NOTE,
                            "These versions were deleted in the source but are kept on this cluster because promoted topics may use them",
                            name(entry));
                }
            } else if (other != null && !isDeleted && entry.version().deleted()) {
                add(Finding.Kind.NOTE, "These versions are soft-deleted only on this cluster", name(entry));
            }
        }
    }

    private void copySettings() throws InterruptedException {
        Map<String, SchemaSettings> own = followed(here.settings());
        Map<String, SchemaSettings> wantedSettings = followed(there.settings());
        // The settings of a subject that the source has not listed are unknown.
        Set<String> reported =
                wanted.stream().map(entry -> entry.version().subject()).collect(Collectors.toSet());
        own.keySet()
                .removeIf(subject -> !there.isComplete()
                        && !reported.contains(subject)
                        && !there.settings().containsKey(subject));
        if (!terms.promoted().isEmpty()) {
            // The source may delete or lock the subjects of topics that have migrated away.
            wantedSettings
                    .keySet()
                    .removeIf(subject -> terms.promoted().stream().anyMatch(topic -> subject.startsWith(topic + "-")));
            own.keySet().retainAll(wantedSettings.keySet());
        }
        MarkedChanges<String, SchemaSettings> changes = MarkedChanges.of(
                wantedSettings,
                own,
                terms.marks().all(),
                terms.overwrites(),
                (subject, settings) -> Marks.of(RegistryCodec.write(new ByteWriter().text(subject), settings)));
        changes.kept().stream()
                .filter(wantedSettings::containsKey)
                .forEach(subject -> add(
                        Finding.Kind.NOTE, "Schema settings made on this cluster are kept", Subjects.text(subject)));
        if (terms.isDryRun()) {
            changes.changed()
                    .forEach(subject -> add(Finding.Kind.DIFFERS, "Schema settings differ", Subjects.text(subject)));
            return;
        }
        changes.apply(terms.marks(), () -> {
            for (String subject : changes.changed().toList()) {
                leader.make(new RegistryChange.Configure(
                        subject, changes.put().getOrDefault(subject, SchemaSettings.NONE)));
            }
        });
    }

    /** A source is often made read-only for a migration, and reports its defaults as settings. Neither is imported, nor is import mode. */
    private static Map<String, SchemaSettings> followed(Map<String, SchemaSettings> all) {
        Map<String, SchemaSettings> followed = new TreeMap<>();
        all.forEach((subject, set) -> followed.put(
                subject,
                subject.equals(SchemaSettings.REGISTRY)
                        ? new SchemaSettings(
                                set.compatibility().filter(level -> level != CompatibilityLevel.BACKWARD),
                                set.normalize().filter(Boolean::booleanValue),
                                Optional.empty())
                        : new SchemaSettings(
                                set.compatibility(),
                                set.normalize(),
                                set.mode().filter(mode -> mode != SchemaMode.IMPORT))));
        followed.values().removeIf(SchemaSettings.NONE::equals);
        return followed;
    }

    /** Runs a step, or records it in a dry run. Returns false if the registry rejected it. */
    private boolean make(RegistryChange change, Entry entry, Finding.Kind whenNotPermitted)
            throws InterruptedException {
        if (terms.isDryRun()) {
            if (whenNotPermitted != Finding.Kind.NOTE) {
                add(Finding.Kind.DIFFERS, "Schemas differ", name(entry));
            }
            return true;
        }
        try {
            leader.make(change);
            return true;
        } catch (RequestException e) {
            requireRejection(e);
            // A schema that this registry cannot accept leaves its ID unused, so no record is misread.
            boolean isInvalid =
                    e.code() != ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED && e.code() != ErrorCode.SCHEMA_REFERENCED;
            refused(isInvalid ? Finding.Kind.MISSING : whenNotPermitted, entry, e);
            return false;
        }
    }

    private static void requireRejection(RequestException e) {
        switch (e.code()) {
            case INVALID_REQUEST, INVALID_SUBJECT, INVALID_SCHEMA, SCHEMA_CHANGE_NOT_PERMITTED, SCHEMA_REFERENCED -> {}
            default -> throw e;
        }
    }

    private void refused(Finding.Kind kind, Entry entry, RequestException why) {
        add(
                kind,
                "This registry rejected changes from the source",
                name(entry) + ": " + why.failure().message());
    }

    private void add(Finding.Kind kind, String text, String item) {
        findings.add(Finding.of(kind, text, item));
    }

    /** Whether a version has the same ID here as on the source. */
    private boolean isHere(Position name) {
        Entry own = hereByName.get(name);
        Entry other = thereByName.get(name);
        return own != null
                && other != null
                && own.version().id() == other.version().id();
    }

    private boolean isKnownEqual(Entry entry) {
        Entry own = hereById.get(entry.version().id());
        return own != null
                && ((own.schema().equals(entry.schema())
                                && (entry.version().guid().isEmpty()
                                        || entry.version()
                                                .guid()
                                                .equals(own.version().guid())))
                        || equal.contains(digest(entry)));
    }

    private boolean isCopied(Entry entry) {
        return terms.marks().all().contains(mark(entry));
    }

    private static Stream<Position> references(Entry entry) {
        return entry.schema().references().stream().map(each -> new Position(each.subject(), each.version()));
    }

    private static Entry live(Entry entry) {
        SchemaVersion v = entry.version();
        return new Entry(
                new SchemaVersion(v.subject(), v.version(), v.id(), v.type(), false, v.registeredAt(), v.guid()),
                entry.schema());
    }

    private static String mark(Entry entry) {
        SchemaVersion version = entry.version();
        return Marks.of(new ByteWriter()
                .text(version.subject())
                .number(version.version())
                .number(version.id()));
    }

    /** Identifies a version together with its text. */
    private static String digest(Entry entry) {
        return Marks.of(RegistryCodec.write(new ByteWriter(), entry));
    }

    private static String label(Entry entry) {
        return entry.version().subject() + "@" + entry.version().version();
    }

    private static String name(Entry entry) {
        return label(entry) + " (ID " + entry.version().id() + ")";
    }
}
