package io.gokafka.api.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** Reads PEM (RFC 7468). The JDK's own decoder is a preview in Java 25, and lacks the older key formats. */
final class Pem {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);
    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 4;
    private static final byte[] VERSION_0 = {2, 1, 0};

    private Pem() {}

    static List<X509Certificate> certificates(String text) throws CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> all = new ArrayList<>();
        for (MatchResult block : blocks(text, "CERTIFICATE")) {
            all.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(content(block))));
        }
        return all;
    }

    /** The private key of a public one: PKCS#8, plain or encrypted, PKCS#1 or SEC 1. */
    static PrivateKey privateKey(String text, String password, PublicKey pair)
            throws GeneralSecurityException, IOException {
        MatchResult block = blocks(text, "PRIVATE KEY").stream()
                .findFirst()
                .orElseThrow(() -> new KeyException("there is no PRIVATE KEY in it"));
        if (block.group(2).contains("Proc-Type")) {
            throw new KeyException("it is encrypted in OpenSSL's old way; convert it by 'openssl pkcs8 -topk8'");
        }
        PKCS8EncodedKeySpec encoded = switch (block.group(1)) {
            case "PRIVATE KEY" -> new PKCS8EncodedKeySpec(content(block));
            case "ENCRYPTED PRIVATE KEY" -> decrypted(content(block), password);
            default ->
                new PKCS8EncodedKeySpec(der(SEQUENCE, VERSION_0, algorithmOf(pair), der(OCTET_STRING, content(block))));
        };
        PrivateKey key = KeyFactory.getInstance(pair.getAlgorithm()).generatePrivate(encoded);
        checkPair(key, pair);
        return key;
    }

    private static List<MatchResult> blocks(String text, String label) {
        List<MatchResult> all = BLOCK.matcher(text).results().toList();
        if (text.indexOf("-----BEGIN", all.isEmpty() ? 0 : all.getLast().end()) >= 0) {
            throw new IllegalArgumentException("the file ends in the middle of a block");
        }
        return all.stream().filter(block -> block.group(1).endsWith(label)).toList();
    }

    private static byte[] content(MatchResult block) {
        return Base64.getMimeDecoder().decode(block.group(2));
    }

    private static PKCS8EncodedKeySpec decrypted(byte[] bytes, String password)
            throws GeneralSecurityException, IOException {
        EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(bytes);
        try {
            return info.getKeySpec(SecretKeyFactory.getInstance(info.getAlgName())
                    .generateSecret(new PBEKeySpec(password.toCharArray())));
        } catch (InvalidKeyException e) {
            throw new KeyException("the key is encrypted, and its password is missing or wrong", e);
        }
    }

    /** Two files are replaced one after the other. Between the two, they must not be used together. */
    private static void checkPair(PrivateKey key, PublicKey pair) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(
                switch (pair.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "RSA" -> "SHA256withRSA";
                    default -> pair.getAlgorithm();
                });
        signature.initSign(key);
        signature.update(pair.getEncoded());
        byte[] signed = signature.sign();
        signature.initVerify(pair);
        signature.update(pair.getEncoded());
        if (!signature.verify(signed)) {
            throw new KeyException("the key belongs to another certificate");
        }
    }

    /** PKCS#8 names the algorithm as the public key does: the first element of its sequence, shorter than 128 bytes. */
    private static byte[] algorithmOf(PublicKey key) {
        byte[] info = key.getEncoded();
        int start = 2 + (info[1] < 0 ? info[1] & 0x7f : 0);
        return Arrays.copyOfRange(info, start, start + 2 + info[start + 1]);
    }

    private static byte[] der(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 0x7f) {
            out.write(0x81);
        }
        out.write(length);
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
