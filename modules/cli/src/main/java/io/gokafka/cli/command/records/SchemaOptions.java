package io.gokafka.cli.command.records;

import com.beust.jcommander.Parameter;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.schema.PartEncoder;
import io.gokafka.cli.schema.SchemaName;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The schemas that {@code produce} uses to encode keys and values. */
final class SchemaOptions {
    @Parameter(
            names = "--value-schema",
            order = 20,
            placeholder = "SCHEMA",
            description = "Serialize JSON values with this schema: latest (from TOPIC-value),"
                    + " SUBJECT, SUBJECT@VERSION or id:N")
    private @Nullable String valueSchema;

    @Parameter(
            names = "--key-schema",
            order = 21,
            placeholder = "SCHEMA",
            description = "Same as --value-schema, for keys; latest refers to TOPIC-key")
    private @Nullable String keySchema;

    @Parameter(
            names = "--value-message",
            order = 22,
            placeholder = "NAME",
            description = "Protobuf message type for values (default: the first in the schema)")
    private @Nullable String valueMessage;

    @Parameter(
            names = "--key-message",
            order = 23,
            placeholder = "NAME",
            description = "Same as --value-message, for keys")
    private @Nullable String keyMessage;

    PartEncoder.Choice key(String topic) {
        return choice(topic, "key", keySchema, keyMessage);
    }

    PartEncoder.Choice value(String topic) {
        return choice(topic, "value", valueSchema, valueMessage);
    }

    boolean hasKeySchema() {
        return keySchema != null;
    }

    private static PartEncoder.Choice choice(
            String topic, String part, @Nullable String schema, @Nullable String message) {
        String flag = "--" + part + "-schema";
        if (message != null && schema == null) {
            throw CliException.usage("--" + part + "-message requires " + flag);
        }
        return new PartEncoder.Choice(
                part,
                Optional.ofNullable(schema)
                        .map(name -> SchemaName.parse(flag, name.equals("latest") ? topic + "-" + part : name)),
                Optional.ofNullable(message));
    }
}
