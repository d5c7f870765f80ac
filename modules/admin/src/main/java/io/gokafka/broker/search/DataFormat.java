package io.gokafka.broker.search;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How the bytes of keys or values are interpreted. The numeric formats, {@link #BOOLEAN} and {@link #UUID} match Kafka's serializers.
 *
 * <p>Immutable. The methods throw {@link IllegalArgumentException}, with a message for the user.
 */
public enum DataFormat {
    /** Like {@link #SCHEMA}, but falls back to {@linkplain #guess a guess} for bytes that no schema decodes. */
    AUTO,
    /** Decoded with the schema named in the bytes or a header. */
    SCHEMA,
    STRING,
    HEX,
    SHORT,
    INT,
    LONG,
    FLOAT,
    DOUBLE,
    BOOLEAN,
    /** The 36 characters of Kafka's {@code UUIDSerializer}. */
    UUID,
    /** 16 bytes, most significant first. */
    BINARY_UUID;

    private static final int UUID_BYTES = 16;
    private static final int UUID_CHARACTERS = 36;
    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** A readable form of some bytes, which {@link DataFormat#encode} reverses. */
    public record Formatted(DataFormat format, String text) {
        /** Whether the text appears unquoted in JSON. */
        public boolean isLiteral() {
            return switch (format) {
                case SHORT, INT, LONG, BOOLEAN -> true;
                case FLOAT, DOUBLE -> !isNonFinite(text);
                case AUTO, SCHEMA, STRING, HEX, UUID, BINARY_UUID -> false;
            };
        }
    }

    /** Looks up a format by its {@link #word}, or by the name of a Kafka serializer or deserializer. */
    public static DataFormat named(String name) {
        String word = name.toLowerCase(Locale.ROOT)
                .replace("org.apache.kafka.common.serialization.", "")
                .replaceFirst("(de)?serializer$", "")
                .replace("integer", "int");
        return Stream.of(values())
                .filter(format -> format.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown format '" + name + "'; expected one of "
                        + Stream.of(values()).map(DataFormat::word).collect(Collectors.joining(", "))));
    }

    /** Reads 8 bytes as a long if it is between -2^48 and 2^48, such as a count or a timestamp. No text starts with such bytes. */
    public static Optional<Formatted> guess(byte[] bytes) {
        boolean isSmallLong = bytes.length == Long.BYTES && bytes[0] == bytes[1] && (bytes[0] == 0 || bytes[0] == -1);
        return isSmallLong ? Optional.of(LONG.decode(bytes)) : Optional.empty();
    }

    /** The name in flags and in JSON. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether this format is decoded through the schema registry, in which case {@link #decode} and {@link #encode} reject it. */
    public boolean usesSchemas() {
        return this == AUTO || this == SCHEMA;
    }

    /** Decodes bytes, or explains why they do not fit the format. */
    public Formatted decode(byte[] bytes) {
        return new Formatted(
                this,
                switch (this) {
                    case AUTO, SCHEMA -> throw needsSchema();
                    case STRING -> utf8(ByteBuffer.wrap(bytes));
                    case HEX -> HexFormat.of().formatHex(bytes);
                    case SHORT -> Short.toString(sized(bytes, Short.BYTES).getShort());
                    case INT -> Integer.toString(sized(bytes, Integer.BYTES).getInt());
                    case LONG -> Long.toString(sized(bytes, Long.BYTES).getLong());
                    case FLOAT -> Float.toString(sized(bytes, Float.BYTES).getFloat());
                    case DOUBLE -> Double.toString(sized(bytes, Double.BYTES).getDouble());
                    case BOOLEAN ->
                        switch (sized(bytes, 1).get()) {
                            case 0 -> "false";
                            case 1 -> "true";
                            default ->
                                throw new IllegalArgumentException(
                                        "the boolean format expects a byte with value 0 or 1");
                        };
                    case UUID -> checkedUuid(utf8(sized(bytes, UUID_CHARACTERS)));
                    case BINARY_UUID -> {
                        ByteBuffer bits = sized(bytes, UUID_BYTES);
                        yield new java.util.UUID(bits.getLong(), bits.getLong()).toString();
                    }
                });
    }

    /** The inverse of {@link #decode}. */
    public byte[] encode(String text) {
        String word = text.strip();
        try {
            return switch (this) {
                case AUTO, SCHEMA -> throw needsSchema();
                case STRING -> text.getBytes(StandardCharsets.UTF_8);
                case HEX -> HexFormat.of().parseHex(word);
                case SHORT ->
                    ByteBuffer.allocate(Short.BYTES)
                            .putShort(Short.parseShort(word))
                            .array();
                case INT ->
                    ByteBuffer.allocate(Integer.BYTES)
                            .putInt(Integer.parseInt(word))
                            .array();
                case LONG ->
                    ByteBuffer.allocate(Long.BYTES)
                            .putLong(Long.parseLong(word))
                            .array();
                case FLOAT ->
                    ByteBuffer.allocate(Float.BYTES)
                            .putFloat((float) inRange(Float.parseFloat(word), word))
                            .array();
                case DOUBLE ->
                    ByteBuffer.allocate(Double.BYTES)
                            .putDouble(inRange(Double.parseDouble(word), word))
                            .array();
                case BOOLEAN ->
                    switch (word) {
                        case "false" -> new byte[] {0};
                        case "true" -> new byte[] {1};
                        default -> throw new IllegalArgumentException("the boolean format expects true or false");
                    };
                case UUID -> checkedUuid(word).getBytes(StandardCharsets.UTF_8);
                case BINARY_UUID -> HexFormat.of().parseHex(checkedUuid(word).replace("-", ""));
            };
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("the text is not a valid " + word() + " or is out of range", e);
        }
    }

    private ByteBuffer sized(byte[] bytes, int size) {
        if (bytes.length != size) {
            throw new IllegalArgumentException(
                    "the " + word() + " format expects " + size + (size == 1 ? " byte" : " bytes") + ", not "
                            + bytes.length + (bytes.length == UUID_BYTES ? "; try binary-uuid" : ""));
        }
        return ByteBuffer.wrap(bytes);
    }

    private static double inRange(double number, String text) {
        if (Double.isInfinite(number) && !isNonFinite(text)) {
            throw new NumberFormatException();
        }
        return number;
    }

    private static boolean isNonFinite(String text) {
        return text.equals("NaN") || text.endsWith("Infinity");
    }

    private static String utf8(ByteBuffer bytes) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("the bytes are not valid UTF-8", e);
        }
    }

    private static String checkedUuid(String text) {
        if (!UUID_TEXT.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "the text is not a valid UUID (example: 123e4567-e89b-12d3-a456-426614174000)");
        }
        return text;
    }

    private IllegalArgumentException needsSchema() {
        return new IllegalArgumentException(
                "the " + word() + " format requires a schema; specify the schema ID instead");
    }
}
