package io.gokafka.cli.schema;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.schema.SchemaLimits;
import io.gokafka.cli.error.CliException;
import io.gokafka.common.text.InvalidTextException;
import io.gokafka.common.text.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads a schema file and detects its format. */
public final class SchemaFile {
    /** UTF-8 takes up to three bytes per {@code char}. */
    private static final int MAX_BYTES = 3 * SchemaLimits.MAX_TEXT_LENGTH;

    private static final Set<String> ONLY_IN_AVRO = Set.of("record", "enum", "fixed", "map", "int", "long", "bytes");
    private static final Pattern PROTOBUF = Pattern.compile("(?m)^[ \\t]*+(syntax[ \\t]*+=|message[ \\t]++\\w)");

    private SchemaFile() {}

    /** Reads a file, or standard input for {@code -}. A missing file is a usage error. */
    public static String text(String file, InputStream standardInput) throws IOException {
        if (file.equals("-")) {
            return read("standard input", standardInput);
        }
        try (InputStream in = Files.newInputStream(existing(file))) {
            return read(file, in);
        }
    }

    /** Detects the format from the file's name, or else its content. Avro schemas are often kept in {@code .json} files. */
    public static Optional<String> type(String file, String text) {
        String name = file.toLowerCase(Locale.ROOT);
        if (name.endsWith(".avsc") || name.endsWith(".avro")) {
            return Optional.of(SchemaDefinition.AVRO);
        }
        if (name.endsWith(".proto") || PROTOBUF.matcher(text).find()) {
            return Optional.of(SchemaDefinition.PROTOBUF);
        }
        JsonObject json = object(text);
        String type = json.get("type") instanceof JsonPrimitive word ? word.getAsString() : "";
        if (ONLY_IN_AVRO.contains(type)) {
            return Optional.of(SchemaDefinition.AVRO);
        }
        boolean isJson =
                name.endsWith(".json") || json.has("$schema") || json.has("properties") || type.equals("object");
        return isJson ? Optional.of(SchemaDefinition.JSON) : Optional.empty();
    }

    private static JsonObject object(String text) {
        try {
            return JsonParser.parseString(text) instanceof JsonObject object ? object : new JsonObject();
        } catch (JsonParseException e) {
            return new JsonObject(); // the registry reports the line and column
        }
    }

    private static Path existing(String file) {
        try {
            Path path = Path.of(file);
            if (Files.exists(path) && !Files.isDirectory(path)) {
                return path;
            }
        } catch (InvalidPathException e) {
            // Reported as a missing file.
        }
        throw CliException.usage("file '" + file + "' does not exist; specify a schema file, or - for standard input");
    }

    private static String read(String source, InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw CliException.failed(
                    source + " is too long; a schema may have at most " + SchemaLimits.MAX_TEXT_LENGTH + " characters");
        }
        String text;
        try {
            text = TextFiles.reader(new ByteArrayInputStream(bytes), source).readAllAsString();
        } catch (InvalidTextException e) {
            throw CliException.failed(String.valueOf(e.getMessage()), e);
        }
        if (text.isBlank()) {
            throw CliException.failed(source + " is empty; expected a schema");
        }
        return text;
    }
}
