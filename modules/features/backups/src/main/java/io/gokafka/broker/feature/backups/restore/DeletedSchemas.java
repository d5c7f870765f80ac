package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.request.ListSchemas.Entry;
import io.gokafka.api.request.ListSchemas.Position;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.feature.contract.RegistryContent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the return of deleted schemas from the cluster's own backup. Records carry schema IDs, so each schema keeps its ID. A schema whose
 * version number is taken gets the next free one, and a schema registered since the backup remains its subject's latest version.
 *
 * <p>Planning again after an interrupted import completes that import. Not thread-safe; single use.
 */
final class DeletedSchemas {
    private final RegistryContent stored;
    private final RegistryContent here;
    private final Notes notes;
    private final Map<Position, Entry> storedByPosition;
    private final Map<Position, Entry> hereByPosition;
    private final Map<Position, Entry> planned =
            new TreeMap<>(Comparator.comparing(Position::subject).thenComparingInt(Position::version));

    DeletedSchemas(RegistryContent stored, RegistryContent here, Notes notes) {
        this.stored = stored;
        this.here = here;
        this.notes = notes;
        this.storedByPosition = byPosition(stored);
        this.hereByPosition = byPosition(here);
    }

    /** What to import for the wanted subjects, including the versions that they reference; empty if there is nothing. */
    Optional<RegistryContent> plan(Predicate<String> isWanted) {
        Map<String, List<Entry>> subjectsHere = bySubject(here);
        bySubject(stored).forEach((subject, versions) -> {
            if (isWanted.test(subject)) {
                planSubject(versions, subjectsHere.getOrDefault(subject, List.of()));
            }
        });
        planReferences();
        stored.versions().stream()
                .filter(entry -> !isWanted.test(entry.version().subject())
                        && isLive(entry)
                        && !planned.containsKey(entry.position()))
                .filter(entry -> holder(
                                entry, subjectsHere.getOrDefault(entry.version().subject(), List.of()))
                        .isEmpty())
                .forEach(entry -> notes.add(
                        "These deleted schemas are not restored because their subjects do not start with a restored topic's name",
                        name(entry)));
        Map<String, SchemaSettings> settings = new TreeMap<>();
        stored.settings().forEach((subject, wanted) -> {
            SchemaSettings present = here.settings().get(subject);
            if (isWanted.test(subject) && present == null) {
                settings.put(subject, wanted);
            } else if (isWanted.test(subject) && !wanted.equals(present)) {
                notes.add(
                        "This cluster's schema settings are kept for",
                        subject.equals(SchemaSettings.REGISTRY) ? "the registry" : subject);
            }
        });
        return planned.isEmpty() && settings.isEmpty()
                ? Optional.empty()
                : Optional.of(new RegistryContent(
                        stored.revision(),
                        stored.lastId(),
                        List.copyOf(planned.values()),
                        settings,
                        0,
                        false,
                        List.of()));
    }

    private void planSubject(List<Entry> versions, List<Entry> present) {
        // If the subject still exists, an operator soft-deleted these versions on purpose.
        boolean hasLivedOn = present.stream().anyMatch(entry -> isLive(entry) && isAt(entry, storedByPosition));
        int last = Stream.concat(versions.stream(), present.stream())
                .mapToInt(entry -> entry.version().version())
                .max()
                .orElse(0);
        List<Entry> after = new ArrayList<>(present);
        List<Entry> restored = new ArrayList<>();
        for (Entry entry : versions) {
            Entry holder = holder(entry, after).orElse(null);
            if (holder == null && hasLivedOn && isAt(entry, hereByPosition)) {
                notes.add(
                        "Soft-deleted versions of active subjects stay deleted but can still be read by ID",
                        name(entry));
                continue;
            }
            if (holder == null) {
                holder = add(
                        entry,
                        hereByPosition.containsKey(entry.position())
                                ? ++last
                                : entry.version().version());
                after.add(holder);
            }
            restored.add(holder);
            if (!holder.position().equals(entry.position())) {
                notes.add(
                        "These schemas keep their IDs but get new version numbers",
                        name(entry) + " is version " + holder.version().version());
            }
        }
        Set<Integer> storedIds =
                versions.stream().map(entry -> entry.version().id()).collect(Collectors.toSet());
        Optional<Entry> wanted = latest(present.stream()
                        .filter(entry -> !storedIds.contains(entry.version().id())))
                .or(() -> restored.reversed().stream()
                        .filter(DeletedSchemas::isLive)
                        .findFirst());
        // An interrupted import may have added all versions but the last.
        boolean isChanged = after.size() > present.size() || !hasLivedOn || hasTakenNumber(versions);
        if (isChanged
                && wanted.isPresent()
                && wanted.get().version().id()
                        != latest(after.stream()).orElseThrow().version().id()) {
            var _ = add(wanted.get(), last + 1);
        }
    }

    private boolean hasTakenNumber(List<Entry> versions) {
        return versions.stream()
                .anyMatch(entry -> hereByPosition.containsKey(entry.position()) && !isAt(entry, hereByPosition));
    }

    /** A reference names a version number, so the import skips a schema whose reference has a different ID here. */
    private void planReferences() {
        Deque<Entry> open = new ArrayDeque<>(planned.values());
        while (!open.isEmpty()) {
            Entry entry = open.remove();
            for (SchemaDefinition.Reference reference : entry.schema().references()) {
                Position position = new Position(reference.subject(), reference.version());
                Entry target = hereByPosition.getOrDefault(position, storedByPosition.get(position));
                if (target != null && planned.putIfAbsent(position, target) == null) {
                    open.add(target);
                }
            }
        }
        Set<Integer> idsHere =
                here.versions().stream().map(entry -> entry.version().id()).collect(Collectors.toSet());
        for (Entry entry : List.copyOf(planned.values())) {
            if (!idsHere.contains(entry.version().id()) && hasChangedReference(entry)) {
                planned.remove(entry.position());
                notes.add(
                        "These deleted schemas are not restored because a version they reference now has a different ID, so their records cannot be decoded",
                        "ID " + entry.version().id() + " of " + entry.version().subject());
            }
        }
    }

    private boolean hasChangedReference(Entry entry) {
        return entry.schema().references().stream()
                .flatMap(each -> Stream.ofNullable(hereByPosition.get(new Position(each.subject(), each.version()))))
                .anyMatch(target -> !isAt(target, storedByPosition));
    }

    private Entry add(Entry entry, int number) {
        SchemaVersion v = entry.version();
        Entry added = new Entry(
                new SchemaVersion(v.subject(), number, v.id(), v.type(), v.deleted(), v.registeredAt(), v.guid()),
                entry.schema());
        planned.put(added.position(), added);
        return added;
    }

    /** The subject's version that corresponds to a stored one, preferably with the same number. */
    private static Optional<Entry> holder(Entry entry, List<Entry> subject) {
        return subject.stream()
                .filter(other -> other.version().id() == entry.version().id() && (isLive(other) || !isLive(entry)))
                .min(Comparator.comparing(other -> !other.position().equals(entry.position())));
    }

    private static Optional<Entry> latest(Stream<Entry> versions) {
        return versions.filter(DeletedSchemas::isLive)
                .max(Comparator.comparingInt(entry -> entry.version().version()));
    }

    /** Whether the registry has the entry's ID under the same version number. */
    private static boolean isAt(Entry entry, Map<Position, Entry> registry) {
        Entry other = registry.get(entry.position());
        return other != null && other.version().id() == entry.version().id();
    }

    private static boolean isLive(Entry entry) {
        return !entry.version().deleted();
    }

    private static String name(Entry entry) {
        return entry.version().subject() + "@" + entry.version().version() + " (ID "
                + entry.version().id() + ")";
    }

    private static Map<Position, Entry> byPosition(RegistryContent registry) {
        return registry.versions().stream().collect(Collectors.toMap(Entry::position, entry -> entry));
    }

    private static Map<String, List<Entry>> bySubject(RegistryContent registry) {
        return registry.versions().stream()
                .collect(Collectors.groupingBy(entry -> entry.version().subject(), TreeMap::new, Collectors.toList()));
    }
}
