package io.gokafka.schema.formats.common;

import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.gokafka.api.schema.SchemaException;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Writes JSON values as text. */
public final class JsonWriter {
    private static final ObjectWriter COMPACT = new JsonMapper().writer();
    private static final ObjectWriter SORTED = COMPACT.with(JsonNodeFeature.WRITE_PROPERTIES_SORTED);
    private static final ObjectWriter INDENTED =
            COMPACT.with(new DefaultPrettyPrinter(Separators.createDefaultInstance()
                            .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                            .withObjectEmptySeparator("")
                            .withArrayEmptySeparator(""))
                    .withObjectIndenter(new DefaultIndenter("  ", "\n"))
                    .withArrayIndenter(new DefaultIndenter("  ", "\n")));

    private JsonWriter() {}

    /**
     * One line without spaces.
     *
     * @throws SchemaException.InvalidData when the text gets longer than a record may be
     */
    public static String compact(JsonNode value) {
        return write(COMPACT, value);
    }

    /** As {@link #compact}, with the keys of each object sorted. */
    public static String sorted(JsonNode value) {
        return write(SORTED, value);
    }

    /** A line for each value. A text that indentation would make huge stays on one line. */
    public static String indented(JsonNode value) {
        try {
            return write(INDENTED, value);
        } catch (SchemaException.InvalidData e) {
            return compact(value);
        }
    }

    private static String write(ObjectWriter writer, JsonNode value) {
        BoundedText text = new BoundedText();
        try {
            writer.writeValue(text, value);
            return text.toString();
        } catch (IOException e) {
            if (e.getCause() instanceof SchemaException tooLong) {
                throw tooLong;
            }
            throw new UncheckedIOException(e);
        }
    }
}
