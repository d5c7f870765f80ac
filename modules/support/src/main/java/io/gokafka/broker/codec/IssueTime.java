package io.gokafka.broker.codec;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoField;
import java.util.HexFormat;

/**
 * When a certificate was issued. Its validity may be backdated for the sake of slow clocks, so {@code gokafka secure} records the real time
 * as the start of the private key usage period (RFC 3280, section 4.2.1.4). Pure.
 */
public final class IssueTime {
    /** The OID of the extension. */
    public static final String EXTENSION = "2.5.29.16";

    /** The tags and lengths of the octet string, the sequence and its first element. */
    private static final int HEADER_BYTES = 6;

    private static final byte NOT_BEFORE = (byte) 0x80;
    private static final DateTimeFormatter GENERALIZED_TIME = new DateTimeFormatterBuilder()
            .appendPattern("uuuuMMddHHmmss")
            .appendFraction(ChronoField.MILLI_OF_SECOND, 0, 3, true)
            .appendLiteral('Z')
            .toFormatter()
            .withZone(ZoneOffset.UTC);

    private IssueTime() {}

    /** The extension's value as hexadecimal DER, with millisecond precision. */
    public static String encode(Instant time) {
        byte[] text = GENERALIZED_TIME.format(time).getBytes(US_ASCII);
        return "30%02x80%02x".formatted(text.length + 2, text.length)
                + HexFormat.of().formatHex(text);
    }

    /** The time in the extension, or the start of the certificate's validity if the extension is missing or malformed. */
    public static Instant of(X509Certificate certificate) {
        byte[] value = certificate.getExtensionValue(EXTENSION);
        if (value != null && value.length > HEADER_BYTES && value[HEADER_BYTES - 2] == NOT_BEFORE) {
            int length = Math.clamp(value[HEADER_BYTES - 1], 0, value.length - HEADER_BYTES);
            try {
                return GENERALIZED_TIME.parse(new String(value, HEADER_BYTES, length, US_ASCII), Instant::from);
            } catch (DateTimeParseException _) {
                // Another CA may use the extension in any way.
            }
        }
        return certificate.getNotBefore().toInstant();
    }
}
