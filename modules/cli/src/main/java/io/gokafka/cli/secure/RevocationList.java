package io.gokafka.cli.secure;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.gokafka.cli.error.CliException;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.SortedMap;

/**
 * Writes a certificate revocation list (RFC 5280, section 5) as DER. The JDK has no API for that, and keytool does not preserve revocation
 * dates. Pure.
 */
final class RevocationList {
    private static final int INTEGER = 2;
    private static final int BIT_STRING = 3;
    private static final int OCTET_STRING = 4;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;
    private static final int EXTENSIONS = 0xa0;
    private static final byte[] VERSION_2 = {INTEGER, 1, 1};
    private static final byte[] CRL_NUMBER = HexFormat.of().parseHex("0603551d14");

    private record Algorithm(String name, String identifier) {}

    private RevocationList() {}

    /**
     * Signs a list that is valid for as long as its CA, so that it never needs renewing.
     *
     * @param revoked when each serial number was revoked; not empty
     */
    static byte[] sign(KeyStore.PrivateKeyEntry authority, SortedMap<BigInteger, Instant> revoked, Instant now) {
        X509Certificate certificate = (X509Certificate) authority.getCertificate();
        Algorithm algorithm = algorithm(authority.getPrivateKey().getAlgorithm());
        byte[] identifier = HexFormat.of().parseHex(algorithm.identifier());
        byte[] content = der(
                SEQUENCE,
                VERSION_2,
                identifier,
                certificate.getSubjectX500Principal().getEncoded(),
                time(now),
                time(certificate.getNotAfter().toInstant()),
                der(
                        SEQUENCE,
                        revoked.entrySet().stream()
                                .map(entry -> der(SEQUENCE, integer(entry.getKey()), time(entry.getValue())))
                                .toArray(byte[][]::new)),
                der(EXTENSIONS, der(SEQUENCE, number(now))));
        try {
            Signature signature = Signature.getInstance(algorithm.name());
            signature.initSign(authority.getPrivateKey());
            signature.update(content);
            return der(SEQUENCE, content, identifier, der(BIT_STRING, new byte[1], signature.sign()));
        } catch (GeneralSecurityException e) {
            throw CliException.failed("cannot sign the revocation list: " + e.getMessage(), e);
        }
    }

    private static Algorithm algorithm(String ofKey) {
        return switch (ofKey) {
            case "EC" -> new Algorithm("SHA256withECDSA", "300a06082a8648ce3d040302");
            case "RSA" -> new Algorithm("SHA256withRSA", "300d06092a864886f70d01010b0500");
            default ->
                throw CliException.usage("ca.key has the key type " + ofKey
                        + ", but this command supports only EC and RSA; create the list with 'openssl ca -gencrl'");
        };
    }

    /** Each list must have a higher number than the previous one. */
    private static byte[] number(Instant now) {
        return der(SEQUENCE, CRL_NUMBER, der(OCTET_STRING, integer(BigInteger.valueOf(now.toEpochMilli()))));
    }

    private static byte[] integer(BigInteger value) {
        return der(INTEGER, value.toByteArray());
    }

    private static byte[] time(Instant time) {
        boolean isShort = time.atZone(ZoneOffset.UTC).getYear() < 2050;
        String text = DateTimeFormatter.ofPattern((isShort ? "uu" : "uuuu") + "MMddHHmmss'Z'", Locale.ROOT)
                .format(time.atZone(ZoneOffset.UTC));
        return der(isShort ? UTC_TIME : GENERALIZED_TIME, text.getBytes(US_ASCII));
    }

    private static byte[] der(int tag, byte[]... parts) {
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
}
