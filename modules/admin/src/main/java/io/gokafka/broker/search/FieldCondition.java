package io.gokafka.broker.search;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Compares one JSON field with a constant, in a single pass and without building a tree. Immutable. */
final class FieldCondition {
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,80}(\\.\\d{1,80})?([eE][+-]?\\d{1,4})?");

    /** One step of the path to a field. */
    sealed interface Step {
        record Name(String name) implements Step {}

        record Index(int index) implements Step {}
    }

    private final boolean isOnKey;
    private final List<Step> path;
    private final String operator;
    private final String constant;
    private final @Nullable BigDecimal number;
    private final AnyCase contains;

    /** A constant in quotes is compared as text, even if it looks like a number. */
    FieldCondition(boolean isOnKey, List<Step> path, String operator, String constant, boolean isQuoted) {
        this.isOnKey = isOnKey;
        this.path = List.copyOf(path);
        this.operator = operator;
        this.constant = constant;
        number = isQuoted ? null : number(constant);
        contains = new AnyCase(constant);
    }

    boolean isOnKey() {
        return isOnKey;
    }

    /**
     * The paths of the first {@code most} matching values, such as {@code $.items[1].sku}. Text that is not JSON has no fields, but a
     * condition without a path applies to the text itself.
     */
    List<String> matches(String text, int most) {
        List<String> found = new ArrayList<>();
        JsonReader json = new JsonReader(new StringReader(text));
        json.setStrictness(Strictness.STRICT);
        try {
            visit(json, 0, found, most);
            if (json.peek() == JsonToken.END_DOCUMENT) {
                return found;
            }
        } catch (IOException _) {
            // The text is not JSON, so it has no fields. A StringReader cannot fail in any other way.
        }
        return path.isEmpty() && holds(text) ? List.of("$") : List.of();
    }

    /** The reader's limit of 255 levels bounds the recursion. */
    private void visit(JsonReader json, int depth, List<String> found, int most) throws IOException {
        Step step = depth < path.size() ? path.get(depth) : null;
        JsonToken token = json.peek();
        if (token == JsonToken.BEGIN_ARRAY) {
            json.beginArray();
            for (int i = 0; json.hasNext(); i++) {
                if (!(step instanceof Step.Index(int index))) {
                    visit(json, depth, found, most);
                } else if (index == i) {
                    visit(json, depth + 1, found, most);
                } else {
                    json.skipValue();
                }
            }
            json.endArray();
        } else if (token == JsonToken.BEGIN_OBJECT && step instanceof Step.Name(String name)) {
            json.beginObject();
            while (json.hasNext()) {
                if (json.nextName().equals(name)) {
                    visit(json, depth + 1, found, most);
                } else {
                    json.skipValue();
                }
            }
            json.endObject();
        } else if (step != null || token == JsonToken.BEGIN_OBJECT || found.size() == most) {
            json.skipValue();
        } else if (holds(scalar(json))) {
            found.add(json.getPreviousPath());
        }
    }

    private static String scalar(JsonReader json) throws IOException {
        return switch (json.peek()) {
            case BOOLEAN -> Boolean.toString(json.nextBoolean());
            case NULL -> {
                json.nextNull();
                yield "null";
            }
            default -> json.nextString();
        };
    }

    /** A number in a string counts as a number, because Protobuf's JSON encodes 64-bit numbers as strings. */
    private boolean holds(String value) {
        if (operator.equals("~")) {
            return contains.test(value);
        }
        int order;
        if (number == null) {
            order = value.compareTo(constant);
        } else {
            BigDecimal actual = number(value);
            if (actual == null) {
                return operator.equals("!=");
            }
            order = actual.compareTo(number);
        }
        return switch (operator) {
            case "!=" -> order != 0;
            case "<" -> order < 0;
            case "<=" -> order <= 0;
            case ">" -> order > 0;
            case ">=" -> order >= 0;
            default -> order == 0;
        };
    }

    private static @Nullable BigDecimal number(String text) {
        return NUMBER.matcher(text).matches() ? new BigDecimal(text) : null;
    }
}
