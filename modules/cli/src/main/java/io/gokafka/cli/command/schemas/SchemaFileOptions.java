package io.gokafka.cli.command.schemas;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.io.Terminal;
import io.gokafka.cli.schema.SchemaFile;
import io.gokafka.cli.schema.SchemaName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The flags for reading a schema from a file. */
final class SchemaFileOptions {
    private static final Set<String> BUILT_IN =
            Set.of(SchemaDefinition.AVRO, SchemaDefinition.PROTOBUF, SchemaDefinition.JSON);

    @Parameter(
            names = "--type",
            order = 10,
            placeholder = "avro|protobuf|json|NAME",
            description =
                    "Schema format, built in or from a plugin (default: detected from the file's name and content)")
    private @Nullable String type;

    @Parameter(
            names = "--reference",
            order = 11,
            placeholder = "NAME=SUBJECT[@VERSION]",
            description = "Registered schema that this one references by type name, import or $ref; may be repeated")
    private List<String> references = new ArrayList<>();

    boolean isUsed() {
        return type != null || !references.isEmpty();
    }

    /** Reads a file, or standard input for {@code -}. */
    SchemaDefinition read(String file, Terminal terminal) throws IOException {
        List<SchemaDefinition.Reference> parsed =
                references.stream().map(SchemaFileOptions::reference).toList();
        String text = SchemaFile.text(file, terminal.in());
        String format = Optional.ofNullable(type)
                .map(name -> name.toUpperCase(Locale.ROOT))
                .or(() -> SchemaFile.type(file, text))
                .orElseThrow(
                        () -> CliException.usage(
                                "cannot detect the schema format; pass --type avro, --type protobuf, --type json or a plugin's type"));
        return new SchemaDefinition(format, text, parsed);
    }

    /**
     * Runs a call that parses the schema, and reports a misspelled {@code --type} as a usage error. The type cannot be checked earlier,
     * because a format's plugin may be installed only on the brokers.
     */
    static <T> T checkingType(SchemaDefinition schema, Supplier<T> call) {
        try {
            return call.get();
        } catch (RequestException | SchemaException.UnknownFormat e) {
            // An unknown type has the same error code as an invalid schema.
            String message = String.valueOf(e.getMessage());
            if (!BUILT_IN.contains(schema.type()) && message.startsWith("there is no schema type ")) {
                throw CliException.usage("--type: " + message);
            }
            throw e;
        }
    }

    private static SchemaDefinition.Reference reference(String text) {
        int equals = text.indexOf('=');
        if (equals < 1) {
            throw CliException.usage("--reference: '" + text
                    + "' must have the form NAME=SUBJECT[@VERSION], such as money.proto=money@1");
        }
        SchemaName.Version target = SchemaName.version("--reference", text.substring(equals + 1));
        return new SchemaDefinition.Reference(text.substring(0, equals), target.subject(), target.version());
    }
}
