package io.gokafka.common.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.UnrecoverableKeyException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts private keys as OpenSSL encrypts them. The JDK lacks PBES2 with 3DES, which is the default of {@code openssl req} in OpenSSL 3.0.
 *
 * <p>A wrong password throws {@link UnrecoverableKeyException}. An unknown method throws {@link NoSuchAlgorithmException}.
 */
final class EncryptedKeys {
    private record Method(String name, String identifier, String cipher, int keyBytes) {}

    private static final List<Method> METHODS = List.of(
            new Method("DES-EDE3-CBC", "2a864886f70d0307", "DESede", 24),
            new Method("AES-128-CBC", "608648016503040102", "AES", 16),
            new Method("AES-192-CBC", "608648016503040116", "AES", 24),
            new Method("AES-256-CBC", "60864801650304012a", "AES", 32));

    private static final String PBES2 = "2a864886f70d01050d";
    private static final String PBKDF2 = "2a864886f70d01050c";
    private static final Map<String, String> HASHES = Map.of(
            "2a864886f70d0207", "SHA1",
            "2a864886f70d0208", "SHA224",
            "2a864886f70d0209", "SHA256",
            "2a864886f70d020a", "SHA384",
            "2a864886f70d020b", "SHA512");

    /** Limits the time to decrypt a file to about a second. OpenSSL's default is 2,048. */
    private static final int MAX_ITERATIONS = 2_000_000;

    private EncryptedKeys() {}

    /** Decrypts an EncryptedPrivateKeyInfo of PKCS#8 (RFC 5958, RFC 8018). */
    static byte[] pkcs8(byte[] encoded, String password) throws GeneralSecurityException {
        Der info = Der.read(encoded);
        Der parameters = info.part(0).part(1);
        if (!info.part(0).part(0).hex().equals(PBES2)) {
            var _ = iterations(parameters.part(1));
            return decryptWithJdk(encoded, password);
        }
        if (!parameters.part(0).part(0).hex().equals(PBKDF2)) {
            throw unknownMethod();
        }
        String cipher = parameters.part(1).part(0).hex();
        Method method = method(each -> each.identifier().equals(cipher));
        Der derivation = parameters.part(0).part(1);
        int iterations = iterations(derivation.part(1));
        Der last = derivation.parts().getLast();
        String hash = last.tag() == Der.SEQUENCE ? HASHES.get(last.part(0).hex()) : "SHA1";
        if (hash == null) {
            throw unknownMethod();
        }
        byte[] key = SecretKeyFactory.getInstance("PBKDF2WithHmac" + hash)
                .generateSecret(new PBEKeySpec(
                        password.toCharArray(), derivation.part(0).content(), iterations, 8 * method.keyBytes()))
                .getEncoded();
        return decrypt(
                method, key, parameters.part(1).part(1).content(), info.part(1).content());
    }

    /** Decrypts OpenSSL's traditional format, whose DEK-Info header gives the method and the IV. The key comes from EVP_BytesToKey. */
    static byte[] traditional(String dekInfo, byte[] encrypted, String password) throws GeneralSecurityException {
        Method method = method(each -> dekInfo.startsWith(each.name() + ","));
        byte[] iv = HexFormat.of().parseHex(dekInfo.substring(method.name().length() + 1));
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        ByteBuffer key = ByteBuffer.allocate(32);
        byte[] previous = {};
        while (key.hasRemaining()) {
            md5.update(previous);
            md5.update(password.getBytes(UTF_8));
            previous = md5.digest(Arrays.copyOf(iv, 8));
            key.put(previous);
        }
        return decrypt(method, Arrays.copyOf(key.array(), method.keyBytes()), iv, encrypted);
    }

    private static byte[] decrypt(Method method, byte[] key, byte[] iv, byte[] encrypted)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(method.cipher() + "/CBC/PKCS5Padding");
        cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, method.cipher()), new IvParameterSpec(iv));
        try {
            byte[] plain = cipher.doFinal(encrypted);
            var _ = Der.read(plain).part(1); // one wrong password in 256 gives valid padding
            return plain;
        } catch (BadPaddingException | IllegalArgumentException _) {
            throw new UnrecoverableKeyException();
        }
    }

    private static byte[] decryptWithJdk(byte[] encoded, String password) throws GeneralSecurityException {
        try {
            EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(encoded);
            return info.getKeySpec(SecretKeyFactory.getInstance(info.getAlgName())
                            .generateSecret(new PBEKeySpec(password.toCharArray())))
                    .getEncoded();
        } catch (InvalidKeyException _) {
            throw new UnrecoverableKeyException();
        } catch (IOException | NoSuchAlgorithmException _) {
            throw unknownMethod();
        }
    }

    private static int iterations(Der count) throws NoSuchAlgorithmException {
        BigInteger number = new BigInteger(1, count.content());
        if (number.compareTo(BigInteger.valueOf(MAX_ITERATIONS)) > 0) {
            throw new NoSuchAlgorithmException("the key is encrypted with more than " + MAX_ITERATIONS + " iterations");
        }
        return number.intValue();
    }

    private static Method method(Predicate<Method> wanted) throws NoSuchAlgorithmException {
        return METHODS.stream().filter(wanted).findFirst().orElseThrow(EncryptedKeys::unknownMethod);
    }

    private static NoSuchAlgorithmException unknownMethod() {
        return new NoSuchAlgorithmException(
                "the key is encrypted with an unsupported method (only AES or 3DES with PBKDF2 is supported)");
    }
}
