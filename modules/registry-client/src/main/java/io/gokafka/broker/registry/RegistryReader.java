package io.gokafka.broker.registry;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.gokafka.api.request.CompatibilityLevel;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaMetadata;
import io.gokafka.api.request.SchemaMode;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.broker.registry.OtherRegistry.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the entire content of another registry, using the routes that Confluent, Redpanda and Karapace have in common. Single use. */
public final class RegistryReader {
    private static final int AT_ONCE = 8;

    /** Confluent's registry may truncate a longer subject list, and then accepts an offset. */
    private static final int PERHAPS_CUT = 1000;

    /** The prefix of subjects in other contexts, each of which has its own IDs. */
    private static final String CONTEXT = ":.";

    /** A registry omits the subjects that a login may not read from its list, but rejects a request for any such name. */
    private static final String SAMPLE_SUBJECT = "/subjects/0-import-permission-check/versions";

    private record Listed(String subject, int version, boolean deleted) {}

    private final RegistryHttp http;
    private final AtomicInteger withRules = new AtomicInteger();
    private final Set<String> unread = new ConcurrentSkipListSet<>();

    /** Deduplicates schemas, since many subjects share one. */
    private final Map<SchemaDefinition, SchemaDefinition> shared = new ConcurrentHashMap<>();

    private final AtomicLong characters = new AtomicLong();
    private final long maxCharacters;

    /** Sends no request yet. Reading fails if the distinct schemas exceed {@code maxCharacters}. */
    public RegistryReader(RegistryHttp http, long maxCharacters) {
        this.maxCharacters = maxCharacters;
        this.http = http;
    }

    /** Reads all subjects in the default context. This takes many requests, so concurrent changes may be missed. */
    public OtherRegistry read() {
        Set<String> all = subjects();
        List<String> subjects =
                all.stream().filter(name -> !name.startsWith(CONTEXT)).toList();
        List<Listed> listed = each(subjects, this::listed).flatMap(List::stream).toList();
        List<Version> versions =
                each(listed, this::version).flatMap(Optional::stream).toList();
        Map<String, SchemaSettings> settings = new LinkedHashMap<>();
        settings.put(SchemaSettings.REGISTRY, config("/config", Optional.empty()));
        List<String> notes = new ArrayList<>();
        boolean copiesModes = copiesModes(notes);
        each(subjects, subject -> Map.entry(subject, settings(subject, copiesModes)))
                .forEachOrdered(entry -> settings.put(entry.getKey(), entry.getValue()));
        if (subjects.size() < all.size()) {
            notes.add("Skipped " + plural(all.size() - subjects.size(), "subject")
                    + " in other contexts, because this registry does not support contexts.");
        }
        if (withRules.get() > 0) {
            notes.add("Skipped the rule sets of " + plural(withRules.get(), "version")
                    + ". Serializers that use this registry will not run those rules or encrypt fields.");
        }
        return new OtherRegistry(versions, settings, notes, List.copyOf(unread), http.forbids(SAMPLE_SUBJECT));
    }

    private static <T, R> Stream<R> each(List<T> items, Function<T, R> read) {
        return items.stream().gather(Gatherers.mapConcurrent(AT_ONCE, read));
    }

    private Set<String> subjects() {
        Set<String> names = new TreeSet<>();
        String first = "/subjects?deleted=true";
        for (String path = first; ; path = first + "&offset=" + names.size()) {
            List<String> page = list(path, JsonElement::getAsString).orElseThrow(() -> http.notARegistry(first));
            if (!names.addAll(page) || page.size() < PERHAPS_CUT) {
                return names;
            }
        }
    }

    /** The full list is read first, so that a version registered between the two requests is not mistaken for a deleted one. */
    private List<Listed> listed(String subject) {
        String path = "/subjects/" + RegistryHttp.segment(subject) + "/versions";
        List<Integer> all = list(path + "?deleted=true", JsonElement::getAsInt).orElse(List.of());
        // Some registries list subjects that have only settings. But a name that needs escaping was more likely mangled
        // in transit.
        if (all.isEmpty() && !RegistryHttp.segment(subject).equals(subject)) {
            unread.add(subject);
        }
        Set<Integer> live = new HashSet<>(list(path, JsonElement::getAsInt).orElse(List.of()));
        return all.stream()
                .sorted()
                .map(version -> new Listed(subject, version, !live.contains(version)))
                .toList();
    }

    /** Empty if the version was removed after it was listed. */
    private Optional<Version> version(Listed listed) {
        String path = "/subjects/" + RegistryHttp.segment(listed.subject()) + "/versions/" + listed.version()
                + "?deleted=true";
        Optional<Version> found = parsed(path, answer -> {
            JsonObject json = answer.getAsJsonObject();
            if (json.get("ruleSet") instanceof JsonObject) {
                withRules.incrementAndGet();
            }
            SchemaDefinition schema = new SchemaDefinition(
                    field(json, "schemaType").map(JsonPrimitive::getAsString).orElse(SchemaDefinition.AVRO),
                    required(json, "schema").getAsString(),
                    json.get("references") instanceof JsonArray references
                            ? references.asList().stream()
                                    .map(RegistryReader::reference)
                                    .toList()
                            : List.of(),
                    metadata(object(json, "metadata")));
            return new Version(
                    listed.subject(),
                    listed.version(),
                    required(json, "id").getAsInt(),
                    shared.computeIfAbsent(schema, this::counted),
                    field(json, "guid").map(guid -> UUID.fromString(guid.getAsString())),
                    listed.deleted());
        });
        if (found.isEmpty()) {
            unread.add(listed.subject() + "@" + listed.version());
        }
        return found;
    }

    private static SchemaMetadata metadata(JsonObject json) {
        return new SchemaMetadata(
                object(json, "properties").entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, each -> each.getValue().getAsString())),
                object(json, "tags").entrySet().stream()
                        .map(each -> new SchemaMetadata.Tagged(each.getKey(), texts(each.getValue())))
                        .toList(),
                texts(json.get("sensitive")));
    }

    private static JsonObject object(JsonObject json, String name) {
        return json.get(name) instanceof JsonObject object ? object : new JsonObject();
    }

    private static List<String> texts(@Nullable JsonElement json) {
        return json instanceof JsonArray array
                ? array.asList().stream().map(JsonElement::getAsString).toList()
                : List.of();
    }

    private SchemaDefinition counted(SchemaDefinition schema) {
        if (characters.addAndGet(schema.text().length()) > maxCharacters) {
            throw new RegistryException(
                    RegistryException.Kind.REFUSED,
                    "the registry's schemas exceed " + maxCharacters + " characters: give the brokers more memory");
        }
        return schema;
    }

    private static String plural(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    private static SchemaDefinition.Reference reference(JsonElement element) {
        JsonObject json = element.getAsJsonObject();
        return new SchemaDefinition.Reference(
                required(json, "name").getAsString(),
                required(json, "subject").getAsString(),
                required(json, "version").getAsInt());
    }

    /** A source is often made read-only for a migration, and some registries then report that mode for every subject. */
    private boolean copiesModes(List<String> notes) {
        try {
            return !isReadOnly("/mode");
        } catch (RegistryException e) {
            if (e.kind() != RegistryException.Kind.REFUSED) {
                throw e;
            }
            notes.add("Skipped subject modes, because the source rejected GET /mode.");
            return false;
        }
    }

    private SchemaSettings settings(String subject, boolean withMode) {
        String segment = RegistryHttp.segment(subject);
        boolean isReadOnly = withMode && isReadOnly("/mode/" + segment);
        return config("/config/" + segment, isReadOnly ? Optional.of(SchemaMode.READONLY) : Optional.empty());
    }

    private boolean isReadOnly(String path) {
        return parsed(path, JsonElement::getAsJsonObject)
                .flatMap(json -> constant(json, "mode", SchemaMode.values()))
                .filter(mode -> mode == SchemaMode.READONLY || mode == SchemaMode.READONLY_OVERRIDE)
                .isPresent();
    }

    private SchemaSettings config(String path, Optional<SchemaMode> mode) {
        JsonObject json = parsed(path, JsonElement::getAsJsonObject).orElseGet(JsonObject::new);
        return new SchemaSettings(
                constant(json, "compatibilityLevel", CompatibilityLevel.values()),
                field(json, "normalize").map(JsonPrimitive::getAsBoolean),
                mode);
    }

    private <T> Optional<List<T>> list(String path, Function<JsonElement, T> item) {
        return parsed(
                path, json -> json.getAsJsonArray().asList().stream().map(item).toList());
    }

    private <T> Optional<T> parsed(String path, Function<JsonElement, T> read) {
        Optional<JsonElement> answer = http.find(path);
        try {
            return answer.map(read);
        } catch (IllegalStateException | UnsupportedOperationException | IllegalArgumentException e) {
            throw http.notARegistry(path); // Gson's exceptions for a value of the wrong type
        }
    }

    private static <E extends Enum<E>> Optional<E> constant(JsonObject json, String name, E[] all) {
        return field(json, name)
                .flatMap(text -> Arrays.stream(all)
                        .filter(constant -> constant.name().equalsIgnoreCase(text.getAsString()))
                        .findFirst());
    }

    private static JsonPrimitive required(JsonObject json, String name) {
        return field(json, name).orElseThrow(() -> new IllegalStateException("missing field " + name));
    }

    private static Optional<JsonPrimitive> field(JsonObject json, String name) {
        return json.get(name) instanceof JsonPrimitive value ? Optional.of(value) : Optional.empty();
    }
}
