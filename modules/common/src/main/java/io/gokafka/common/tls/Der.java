package io.gokafka.common.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** One value of ASN.1's DER encoding (X.690). Reading throws {@link IllegalArgumentException} when the bytes are malformed. */
final class Der {
    static final int INTEGER = 2;
    static final int OCTET_STRING = 4;
    static final int SEQUENCE = 0x30;

    private static final int MAX_PARTS = 16;

    private final byte[] bytes;
    private final int start;
    private final int contentStart;
    private final int end;

    private Der(byte[] bytes, int start, int limit) {
        check(limit - start >= 2);
        int first = bytes[start + 1] & 0xff;
        int lengthBytes = first < 0x80 ? 0 : first - 0x80;
        this.bytes = bytes;
        this.start = start;
        contentStart = start + 2 + lengthBytes;
        check(first != 0x80 && lengthBytes <= 3 && contentStart <= limit);
        end = contentStart + (lengthBytes == 0 ? first : new BigInteger(1, bytes, start + 2, lengthBytes).intValue());
        check(end <= limit);
    }

    /** The value at the start of the bytes. */
    static Der read(byte[] bytes) {
        return new Der(bytes, 0, bytes.length);
    }

    /** Encodes a value whose content is the given parts. */
    static byte[] write(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        int lengthBytes = length < 0x80 ? 0 : Integer.BYTES - Integer.numberOfLeadingZeros(length) / 8;
        out.write(lengthBytes == 0 ? length : 0x80 + lengthBytes);
        for (int i = lengthBytes - 1; i >= 0; i--) {
            out.write(length >> (8 * i));
        }
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    int tag() {
        return bytes[start] & 0xff;
    }

    /** The first 16 values of a sequence. */
    List<Der> parts() {
        check(tag() == SEQUENCE);
        List<Der> parts = new ArrayList<>();
        for (int at = contentStart; at < end && parts.size() < MAX_PARTS; at = parts.getLast().end) {
            parts.add(new Der(bytes, at, end));
        }
        return parts;
    }

    Der part(int index) {
        List<Der> parts = parts();
        check(index < parts.size());
        return parts.get(index);
    }

    byte[] content() {
        return Arrays.copyOfRange(bytes, contentStart, end);
    }

    /** The content in hexadecimal digits, which is how object identifiers are compared. */
    String hex() {
        return HexFormat.of().formatHex(bytes, contentStart, end);
    }

    /** The value with its tag and length. */
    byte[] encoded() {
        return Arrays.copyOfRange(bytes, start, end);
    }

    private static void check(boolean isWellFormed) {
        if (!isWellFormed) {
            throw new IllegalArgumentException("its DER encoding is malformed");
        }
    }
}
