package io.gokafka.broker.feature.validation;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.api.schema.SchemaKey;
import io.gokafka.broker.feature.contract.SchemaDirectory;
import io.gokafka.broker.feature.validation.SchemaRequirements.Strategy;
import io.gokafka.broker.feature.validation.UsedSchemas.Use;
import io.gokafka.broker.partition.write.AppendCheck;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Accepts a key or value whose schema ID or GUID is a version of the subject that the topic's strategy names. This broker's own knowledge
 * is enough to accept a record, but only the registry's leader can reject an ID.
 *
 * <p>Threading: thread-safe.
 */
final class SchemaIdCheck implements AppendCheck {
    private static final int MAX_LISTED = 5;

    private final SchemaDirectory registry;
    private final RecordNames names;

    SchemaIdCheck(SchemaDirectory registry, RecordNames names) {
        this.registry = registry;
        this.names = names;
    }

    @Override
    public void check(TopicPartition partition, TopicConfig config, RecordBatch batch, Duration timeout) {
        SchemaRequirements requirements = SchemaSettings.requirements(config);
        if (requirements.isAnyEnabled()) {
            check(partition.topic(), requirements, batch, timeout);
        }
    }

    void check(String topic, SchemaRequirements requirements, RecordBatch batch, Duration timeout) {
        List<RecordPart> parts = new ArrayList<>(2);
        for (RecordPart part : RecordPart.values()) {
            if (part.of(requirements).isOn()) {
                parts.add(part);
            }
        }
        new Run(topic, requirements, new UsedSchemas(batch, parts, Set.of()), timeout).checkAll();
    }

    private interface Lookup {
        Optional<DescribeSchema.Result> of(SchemaKey key) throws InterruptedException;
    }

    /** The check of one batch. */
    private final class Run {
        private final String topic;
        private final SchemaRequirements requirements;
        private final Deadline deadline;
        private UsedSchemas used;

        Run(String topic, SchemaRequirements requirements, UsedSchemas used, Duration timeout) {
            this.topic = topic;
            this.requirements = requirements;
            this.used = used;
            this.deadline = Deadline.in(timeout);
        }

        void checkAll() {
            Set<Use> uses = used.all();
            for (Use use : uses) {
                if (use.schema().equals(UsedSchemas.NO_ID)) {
                    throw rejection(
                            use,
                            "it does not start with a zero magic byte and a schema ID, and no header identifies its schema. Produce it with a schema registry serializer, or with 'gokafka produce --"
                                    + use.part().word() + "-schema'");
                }
            }
            Set<SchemaKey> protobufKeys = schemasWhoseMessageCounts(uses);
            if (!protobufKeys.isEmpty()) {
                used = new UsedSchemas(used.batch(), used.parts(), protobufKeys);
                uses = used.all();
            }
            uses.forEach(this::checkSubject);
        }

        private Set<SchemaKey> schemasWhoseMessageCounts(Set<Use> uses) {
            Set<SchemaKey> ids = new HashSet<>();
            for (Use use : uses) {
                if (strategy(use) != Strategy.TOPIC_NAME
                        && schema(use).schema().type().equals(SchemaDefinition.PROTOBUF)) {
                    ids.add(use.schema());
                }
            }
            return ids;
        }

        private void checkSubject(Use use) {
            String subject = switch (strategy(use)) {
                case TOPIC_NAME -> topic + "-" + use.part().word();
                case RECORD_NAME -> recordName(use);
                case TOPIC_RECORD_NAME -> topic + "-" + recordName(use);
            };
            if (isIn(schema(use), subject) || isIn(ask(use, registry::confirm), subject)) {
                return;
            }
            throw rejection(
                    use,
                    "schema " + use.schema() + " is not registered under subject '" + Printable.text(subject) + "' ("
                            + strategy(use).text() + "), or that version was deleted. Register the schema under that"
                            + " subject, or configure the producer and the topic with the same subject name strategy");
        }

        private static boolean isIn(DescribeSchema.Result schema, String subject) {
            for (SchemaVersion version : schema.versions()) {
                if (!version.deleted() && version.subject().equals(subject)) {
                    return true;
                }
            }
            return false;
        }

        private Strategy strategy(Use use) {
            return use.part().of(requirements).strategy();
        }

        private String recordName(Use use) {
            return names.of(schema(use), use.message())
                    .orElseThrow(() -> rejection(
                            use,
                            strategy(use).text()
                                    + " requires an Avro record name, a Protobuf message name or a JSON Schema title, but schema "
                                    + use.schema() + " has none for this record"));
        }

        private DescribeSchema.Result schema(Use use) {
            return registry.known(use.schema()).orElseGet(() -> ask(use, registry::find));
        }

        private DescribeSchema.Result ask(Use use, Lookup lookup) {
            if (deadline.passed()) {
                throw noResponse("the request timed out");
            }
            Optional<DescribeSchema.Result> response;
            try {
                response = lookup.of(use.schema());
            } catch (RequestException e) {
                throw noResponse(String.valueOf(e.getMessage()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw noResponse("the request was interrupted");
            }
            return response.orElseThrow(
                    () -> rejection(
                            use,
                            "this cluster's registry has no schema " + use.schema()
                                    + ". Point the producer's schema.registry.url at this cluster, or run 'gokafka schemas import'"));
        }

        /**
         * The registry's own error codes would mislead a producer into thinking that its batch may have been written, or that the leader
         * has moved.
         */
        private RequestException noResponse(String why) {
            return new RequestException(
                    ErrorCode.OVERLOADED,
                    "topic '" + topic + "' requires schema IDs, but the schema registry did not respond (" + why
                            + "); nothing was written, so try again");
        }

        private RequestException rejection(Use use, String why) {
            List<Integer> records = used.recordsWith(use);
            String word = use.part().word();
            String message = "topic '" + topic + "' rejected the " + word + " of " + named(records) + " (confluent."
                    + word + ".schema.validation): " + why;
            return new Failure(ErrorCode.INVALID_RECORD, message, Optional.empty(), records).toException();
        }

        private String named(List<Integer> records) {
            if (used.batch().recordCount() == 1) {
                return "the record";
            }
            List<String> first =
                    records.stream().limit(MAX_LISTED).map(String::valueOf).toList();
            return (records.size() == 1 ? "record " : "records ") + String.join(", ", first)
                    + (records.size() > MAX_LISTED ? " and " + (records.size() - MAX_LISTED) + " more" : "")
                    + " in a batch of " + used.batch().recordCount();
        }
    }
}
