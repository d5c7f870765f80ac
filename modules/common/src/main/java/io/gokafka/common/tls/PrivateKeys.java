package io.gokafka.common.tls;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.ProviderException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Optional;
import java.util.Set;

/** Decodes private keys, and checks whether a private key belongs to a public key. */
final class PrivateKeys {
    private static final byte[] VERSION_0 = {Der.INTEGER, 1, 0};

    /** The object identifiers of P-256, P-384 and P-521. The JDK's TLS signs with no other curve. */
    private static final Set<String> CURVES = Set.of("2a8648ce3d030107", "2b81040022", "2b81040023");

    private PrivateKeys() {}

    /** The unencrypted bytes of a key. Throws as {@link EncryptedKeys} does. */
    static byte[] decrypted(Pem.Block block, String password) throws GeneralSecurityException {
        Optional<String> dekInfo = block.header("DEK-Info");
        return dekInfo.isPresent()
                ? EncryptedKeys.traditional(dekInfo.get(), block.content(), password)
                : decrypted(block.content(), password);
    }

    /** Decrypts a DER key if necessary. An unencrypted key starts with a version, and an encrypted one with an algorithm. */
    static byte[] decrypted(byte[] encoded, String password) throws GeneralSecurityException {
        return Der.read(encoded).part(0).tag() == Der.INTEGER ? encoded : EncryptedKeys.pkcs8(encoded, password);
    }

    /** Why TLS cannot use this kind of key; empty if it can. */
    static Optional<String> whyUnsupported(PublicKey key) {
        return switch (key) {
            case RSAKey rsa
            when rsa.getModulus().bitLength() < 1024 ->
                Optional.of("an RSA key of only " + rsa.getModulus().bitLength() + " bits");
            case RSAKey _ -> Optional.empty();
            case ECKey _ ->
                CURVES.contains(Der.read(key.getEncoded()).part(0).part(1).hex())
                        ? Optional.empty()
                        : Optional.of("an EC key on a curve other than P-256, P-384 or P-521");
            default ->
                key.getAlgorithm().startsWith("Ed") || key.getAlgorithm().equals("DSA")
                        ? Optional.empty()
                        : Optional.of("a key of type " + key.getAlgorithm());
        };
    }

    /** Decodes PKCS#8, PKCS#1 or SEC 1. Empty when the key does not belong to {@code pair}. */
    static Optional<PrivateKey> of(byte[] encoded, PublicKey pair) {
        // PKCS#1 and SEC 1 do not name their algorithm, so it is taken from the public key.
        byte[] pkcs8 = Der.read(encoded).part(1).tag() == Der.SEQUENCE
                ? encoded
                : Der.write(
                        Der.SEQUENCE,
                        VERSION_0,
                        Der.read(pair.getEncoded()).part(0).encoded(),
                        Der.write(Der.OCTET_STRING, encoded));
        try {
            PrivateKey key =
                    KeyFactory.getInstance(pair.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            return isPair(key, pair) ? Optional.of(key) : Optional.empty();
        } catch (GeneralSecurityException | ProviderException | ArithmeticException _) {
            return Optional.empty();
        }
    }

    /** The key and certificate files are replaced one after the other, and the mismatched pair in between must not be used. */
    private static boolean isPair(PrivateKey key, PublicKey pair) throws GeneralSecurityException {
        if (key instanceof RSAKey own && pair instanceof RSAKey other) {
            boolean isSame = own.getModulus().equals(other.getModulus());
            if (!isSame || !pair.getAlgorithm().equals("RSA")) { // RSASSA-PSS signs only with its own parameters
                return isSame;
            }
        }
        Signature signature = Signature.getInstance(
                switch (pair.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "RSA", "DSA" -> "SHA256with" + pair.getAlgorithm();
                    default -> pair.getAlgorithm();
                });
        signature.initSign(key);
        signature.update(pair.getEncoded());
        byte[] signed = signature.sign();
        signature.initVerify(pair);
        signature.update(pair.getEncoded());
        return signature.verify(signed);
    }
}
