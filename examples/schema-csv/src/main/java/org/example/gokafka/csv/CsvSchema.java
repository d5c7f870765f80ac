package org.example.gokafka.csv;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import io.gokafka.api.schema.Incompatibility;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.SchemaException.InvalidData;
import io.gokafka.api.schema.SchemaLimits;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The columns of a row. A reader ignores further cells, so a later version may drop columns at the end. */
record CsvSchema(List<Column> columns) implements ParsedSchema {
    private static final Gson GSON =
            new GsonBuilder().setStrictness(Strictness.STRICT).create();

    /** A value takes at least one character, so this length also bounds the number of values. */
    private static final int MAX_LENGTH = SchemaLimits.MAX_RECORD_VALUES;

    @Override
    public String format() {
        return CsvFormat.NAME;
    }

    @Override
    public String text() {
        return columns.stream().map(Column::toString).collect(Collectors.joining("\n"));
    }

    @Override
    public String displayText() {
        return text();
    }

    @Override
    public String identity() {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text().getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    @Override
    public ParsedSchema normalized() {
        return this;
    }

    @Override
    public List<Incompatibility> compareWith(ParsedSchema earlier, Direction direction) {
        if (!(earlier instanceof CsvSchema other)) {
            return List.of(Incompatibility.otherFormat(this, earlier));
        }
        List<Column> read = direction == Direction.BACKWARD ? columns : other.columns;
        List<Column> written = direction == Direction.BACKWARD ? other.columns : columns;
        return IntStream.range(0, read.size())
                .filter(i -> i >= written.size() || !read.get(i).equals(written.get(i)))
                .limit(SchemaLimits.MAX_INCOMPATIBILITIES)
                .mapToObj(i -> new Incompatibility(
                        read.get(i).name(),
                        "COLUMN_DIFFERS",
                        "the writer's column " + (i + 1) + " is not " + read.get(i),
                        "keep the columns of the earlier version"))
                .toList();
    }

    @Override
    public byte[] encode(String json, Optional<String> message) {
        if (message.isPresent()) {
            throw new InvalidData("", "a CSV schema has no messages");
        }
        JsonObject fields = object(json);
        StringJoiner row = new StringJoiner(",");
        for (Column column : columns) {
            if (!(fields.remove(column.name()) instanceof JsonPrimitive value)) {
                throw column.refusal();
            }
            row.add(column.read(value.getAsString()).getAsString());
        }
        if (!fields.isEmpty()) {
            throw new InvalidData(fields.keySet().iterator().next(), "the schema has no such column");
        }
        return row.toString().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Decoded decode(byte[] payload) {
        if (payload.length > SchemaLimits.MAX_RECORD_LENGTH) {
            throw new InvalidData("", "the row has more than " + SchemaLimits.MAX_RECORD_LENGTH + " bytes");
        }
        String[] cells = new String(payload, StandardCharsets.UTF_8).split(",", columns.size() + 1);
        if (cells.length < columns.size()) {
            throw columns.get(cells.length).refusal();
        }
        JsonObject fields = new JsonObject();
        for (int i = 0; i < columns.size(); i++) {
            fields.add(columns.get(i).name(), columns.get(i).read(cells[i]));
        }
        return new Decoded(fields.toString(), Optional.empty());
    }

    private static JsonObject object(String json) {
        try {
            if (json.length() <= MAX_LENGTH && GSON.fromJson(json, JsonElement.class) instanceof JsonObject fields) {
                return fields;
            }
        } catch (JsonParseException _) {
            throw new InvalidData("", "the record is not JSON");
        }
        throw new InvalidData("", "expected a JSON object of at most " + MAX_LENGTH + " characters");
    }
}
