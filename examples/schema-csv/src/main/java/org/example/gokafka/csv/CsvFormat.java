package org.example.gokafka.csv;

import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ReferencedSchema;
import io.gokafka.api.schema.SchemaException.InvalidSchema;
import io.gokafka.api.schema.SchemaFormat;
import io.gokafka.api.schema.SchemaLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses schemas that have one column on each line, such as {@code id:int} or {@code name:text}. */
public final class CsvFormat implements SchemaFormat {
    static final String NAME = "CSV";

    private static final Pattern COLUMN = Pattern.compile("(\\w{1,100}):(int|text)");

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public ParsedSchema parse(String text, List<ReferencedSchema> references) {
        SchemaLimits.checkSize(text, references);
        Map<String, Column> columns = new LinkedHashMap<>();
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            if (line.isBlank()) {
                continue;
            }
            Matcher parts = COLUMN.matcher(line.strip());
            if (!parts.matches() || columns.containsKey(parts.group(1))) {
                throw new InvalidSchema(
                        number, line.indexOf(line.strip()) + 1, "expected NAME:int or NAME:text, with a new name");
            }
            columns.put(
                    parts.group(1), new Column(parts.group(1), parts.group(2).equals("int")));
        }
        if (columns.isEmpty() || !references.isEmpty()) {
            throw new InvalidSchema("a CSV schema has at least one column, and no references");
        }
        return new CsvSchema(List.copyOf(columns.values()));
    }
}
