package io.gokafka.schema.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The kinds of JSON values. Each value has exactly one kind: the type {@code number} is {@link #INTEGER} and {@link #FRACTION}. */
enum Kind {
    NULL,
    BOOLEAN,
    INTEGER,
    FRACTION,
    STRING,
    ARRAY,
    OBJECT;

    /** The kinds that a value of the keyword {@code type} allows: all for the missing node, and none for an invalid value. */
    static Set<Kind> named(JsonNode type) {
        if (type.isMissingNode()) {
            return EnumSet.allOf(Kind.class);
        }
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        for (JsonNode name : type.isArray() ? type : List.of(type)) {
            Optional<Kind> kind = Arrays.stream(values())
                    .filter(one -> one.typeName().equals(name.textValue()))
                    .findFirst();
            if (kind.isEmpty()) {
                return EnumSet.noneOf(Kind.class);
            }
            kinds.add(kind.get());
        }
        if (kinds.contains(FRACTION)) {
            kinds.add(INTEGER);
        }
        return kinds;
    }

    /** For a message, such as {@code number or string}. */
    static String describe(Set<Kind> kinds) {
        if (kinds.size() == values().length) {
            return "any type";
        }
        return kinds.stream()
                .filter(kind -> kind != INTEGER || !kinds.contains(FRACTION))
                .map(Kind::typeName)
                .collect(Collectors.joining(" or "));
    }

    private String typeName() {
        return this == FRACTION ? "number" : name().toLowerCase(Locale.ROOT);
    }
}
