package io.gokafka.broker.feature.management.console;

import io.gokafka.api.request.CompatibilityLevel;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.DescribeSchemaVersion;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListSchemaVersions;
import io.gokafka.api.request.ListSubjects;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaMode;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.broker.text.Printable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The subjects and versions of the schema registry. {@link SchemaChanges} registers schemas. */
final class SchemaCalls {
    private static final List<String> ROLES = List.of("key", "value");

    /** {@code topic} is the topic whose keys or values the subject is named after. */
    private record Row(
            String name,
            String format,
            int version,
            int id,
            int versions,
            CompatibilityLevel compatibility,
            SchemaMode mode,
            long registeredAt,
            Optional<String> topic) {}

    /** A topic whose subject has a schema, or references it through the subject {@code through}. */
    private record Use(String topic, String role, Optional<String> through) {}

    /**
     * One version.
     *
     * @param previous the number of the preceding version
     * @param problem why {@code text} could not be formatted
     */
    private record View(
            SchemaVersion version,
            Optional<Integer> previous,
            int versions,
            CompatibilityLevel compatibility,
            SchemaMode mode,
            String text,
            Optional<String> problem,
            List<SchemaDefinition.Reference> references,
            Page<SchemaVersion> referencedBy,
            Page<Use> topics) {}

    private record Text(String text, Optional<String> problem) {}

    private record Formats(List<String> formats) {}

    private SchemaCalls() {}

    static Object formats(Call call) {
        return call.compute(() -> {
            try {
                return new Formats(call.backend().schemas().formatNames());
            } catch (SchemaException e) {
                throw new RequestException(ErrorCode.UNSUPPORTED, String.valueOf(e.getMessage()));
            }
        });
    }

    static Object list(Call call) {
        Optional<String> topic = call.fields().text("topic");
        List<ListSubjects.Subject> all = new ArrayList<>();
        for (Optional<String> after = Optional.of(""); after.isPresent(); ) {
            ListSubjects.Result page =
                    call.ask(new ListSubjects(topic.map(name -> name + "-").orElse(""), false, after.get()));
            all.addAll(page.subjects());
            after = page.next();
        }
        Comparator<ListSubjects.Subject> order =
                call.order(Map.of("versions", ListSubjects.Subject::versionCount, "changed", subject ->
                        (double) subject.latest().registeredAt()));
        return call.page(
                        all.stream()
                                .filter(subject -> topic.isEmpty() || topic.equals(topic(call, subject.name())))
                                .sorted(order),
                        ListSubjects.Subject::name)
                .map(subject -> new Row(
                        subject.name(),
                        subject.latest().type(),
                        subject.latest().version(),
                        subject.latest().id(),
                        subject.versionCount(),
                        subject.compatibility(),
                        subject.mode(),
                        subject.latest().registeredAt(),
                        topic(call, subject.name())));
    }

    /** Lists versions newest first, including soft-deleted ones. */
    static Object versions(Call call) {
        return call.page(
                call.ask(new ListSchemaVersions(call.name(), true)).versions().reversed().stream(),
                version -> Integer.toString(version.version()));
    }

    /** Records may carry the ID of a soft-deleted version, so one is shown if it is requested by number. */
    static Object describe(Call call) {
        Optional<Integer> number = call.fields().integer("version", 1, Integer.MAX_VALUE);
        DescribeSchemaVersion.Result found = call.ask(
                new DescribeSchemaVersion(call.name(), number.orElse(SchemaVersion.LATEST), number.isPresent()));
        SchemaVersion version = found.version();
        List<SchemaVersion> versions =
                call.ask(new ListSchemaVersions(call.name(), true)).versions();
        List<SchemaVersion> same = call.ask(new DescribeSchema(version.id(), DescribeSchema.Detail.KNOWN_VERSIONS))
                .versions();
        ListSubjects.Subject subject = subject(call);
        Text text = call.compute(() -> text(call, found));
        return new View(
                version,
                versions.stream()
                        .map(SchemaVersion::version)
                        .filter(each -> each < version.version())
                        .max(Comparator.naturalOrder()),
                versions.size(),
                subject.compatibility(),
                subject.mode(),
                text.text(),
                text.problem(),
                found.schema().references(),
                call.page(found.referencedBy().stream(), SchemaVersion::subject),
                call.page(
                        Stream.of(
                                        use(call, version, false),
                                        same.stream().flatMap(each -> use(call, each, false)),
                                        found.referencedBy().stream().flatMap(each -> use(call, each, true)))
                                .flatMap(uses -> uses)
                                .distinct(),
                        Use::topic));
    }

    /**
     * The listing reveals the compatibility level and mode without permission to describe settings. An exact match sorts first among the
     * names with that prefix.
     */
    private static ListSubjects.Subject subject(Call call) {
        return call.ask(new ListSubjects(call.name(), true, "")).subjects().stream()
                .filter(each -> each.name().equals(call.name()))
                .findFirst()
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNKNOWN_SUBJECT, "subject '" + call.name() + "' was just deleted"));
    }

    private static Text text(Call call, DescribeSchemaVersion.Result found) {
        try {
            return new Text(
                    call.backend()
                            .schemas()
                            .parse(found.version().id(), found.schema(), found.dependencies())
                            .displayText(),
                    Optional.empty());
        } catch (SchemaException e) {
            return new Text(found.schema().text(), Optional.of(Printable.message(String.valueOf(e.getMessage()))));
        }
    }

    private static Stream<Use> use(Call call, SchemaVersion version, boolean isReference) {
        String subject = version.subject();
        return topic(call, subject).stream()
                .map(topic -> new Use(
                        topic,
                        subject.endsWith("-key") ? "key" : "value",
                        Optional.of(subject).filter(_ -> isReference)));
    }

    /** Serializers name a subject {@code TOPIC-key}, {@code TOPIC-value} or {@code TOPIC-RECORD}. A record's name has no hyphen. */
    private static Optional<String> topic(Call call, String subject) {
        int hyphen = subject.lastIndexOf('-');
        String rest = subject.substring(hyphen + 1);
        return Optional.of(subject.substring(0, Math.max(0, hyphen)))
                .filter(_ -> ROLES.contains(rest) || rest.contains(".") || rest.matches("[A-Z]\\w*"))
                .filter(topic -> call.backend().image().get().topic(topic).isPresent() && call.seesTopic(topic));
    }
}
