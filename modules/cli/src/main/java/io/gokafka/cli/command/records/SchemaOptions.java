package io.gokafka.cli.command.records;

import com.beust.jcommander.Parameter;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.schema.PartEncoder;
import io.gokafka.cli.schema.SchemaName;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The schemas by which {@code produce} encodes keys and values. */
final class SchemaOptions {
    @Parameter(
            names = "--value-schema",
            order = 20,
            placeholder = "SCHEMA",
            description = "Each value is JSON, and is written in the format of this schema: latest (of TOPIC-value),"
                    + " SUBJECT, SUBJECT@VERSION or id:N")
    private @Nullable String valueSchema;

    @Parameter(
            names = "--key-schema",
            order = 21,
            placeholder = "SCHEMA",
            description = "The same for each key; latest is that of TOPIC-key")
    private @Nullable String keySchema;

    @Parameter(
            names = "--value-message",
            order = 22,
            placeholder = "NAME",
            description = "Which message of a Protobuf schema each value is (default: the first)")
    private @Nullable String valueMessage;

    @Parameter(names = "--key-message", order = 23, placeholder = "NAME", description = "The same for each key")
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
            throw CliException.usage("--" + part + "-message needs " + flag);
        }
        return new PartEncoder.Choice(
                part,
                Optional.ofNullable(schema)
                        .map(name -> SchemaName.parse(flag, name.equals("latest") ? topic + "-" + part : name)),
                Optional.ofNullable(message));
    }
}
