package io.gokafka.cli.command.records;

import com.beust.jcommander.Parameter;
import io.gokafka.broker.search.DataFormat;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.schema.RecordDecoder;
import io.gokafka.client.SchemaCodec;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** How {@code consume} decodes keys and values. */
final class DecodeOptions {
    @Parameter(
            names = "--decode",
            order = 7,
            description = "Decode keys and values that start with a schema ID to JSON")
    private boolean decode;

    @Parameter(
            names = "--value-format",
            order = 7,
            placeholder = "TYPE",
            description =
                    "Display and search values as auto, schema, string, hex, short, int, long, float, double, boolean, uuid or"
                            + " binary-uuid. Kafka deserializer names also work")
    private @Nullable String values;

    @Parameter(
            names = "--key-format",
            order = 7,
            placeholder = "TYPE",
            description = "Same as --value-format, for keys")
    private @Nullable String keys;

    /** Empty if nothing is to be decoded. */
    Optional<RecordDecoder> decoder(Supplier<SchemaCodec> codec) {
        return decode || keys != null || values != null
                ? Optional.of(new RecordDecoder(codec, format("--key-format", keys), format("--value-format", values)))
                : Optional.empty();
    }

    private Optional<DataFormat> format(String flag, @Nullable String name) {
        if (name == null) {
            return decode ? Optional.of(DataFormat.SCHEMA) : Optional.empty();
        }
        try {
            return Optional.of(DataFormat.named(name));
        } catch (IllegalArgumentException e) {
            throw CliException.usage(flag + ": " + e.getMessage());
        }
    }
}
