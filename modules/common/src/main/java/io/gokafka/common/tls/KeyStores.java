package io.gokafka.common.tls;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ValueMistakes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Reads a key store: PKCS#12, JKS or JCEKS. Throws {@link ConfigException} that names the file. */
final class KeyStores {
    private static final int JKS = 0xfeedfeed;
    private static final int JCEKS = 0xcececece;

    private final String source;
    private final String password;
    private final KeyStore store;

    KeyStores(String source, byte[] bytes, String password) {
        this.source = source;
        this.password = password;
        if (magic(bytes) == JCEKS) {
            throw new ConfigException(
                    source + " is a JCEKS keystore; convert it with: keytool -importkeystore -srckeystore " + source
                            + " -srcstoretype JCEKS -destkeystore new.p12");
        }
        try {
            store = KeyStore.getInstance("PKCS12"); // reads JKS as well
            // A JKS store's certificates can be read without a password, which Kafka's clients allow.
            store.load(
                    new ByteArrayInputStream(bytes),
                    password.isEmpty() && magic(bytes) == JKS ? null : password.toCharArray());
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            throw new ConfigException(source
                    + (e.getCause() instanceof UnrecoverableKeyException
                            ? " is a keystore, and the password is missing or incorrect"
                                    + ValueMistakes.quotes(password)
                                            .map("; "::concat)
                                            .orElse("")
                            : " is an unreadable keystore (" + e.getMessage() + "); " + toPem()));
        }
    }

    /** Whether the bytes look like the start of a key store. PKCS#12 is a sequence that starts with version 3. */
    static boolean isKeyStore(byte[] bytes) {
        if (bytes.length < 10) {
            return false;
        }
        int version = 2 + (bytes[1] < 0 ? Math.min(bytes[1] & 0x7f, 4) : 0);
        return magic(bytes) == JKS
                || magic(bytes) == JCEKS
                || (bytes[0] == Der.SEQUENCE
                        && bytes[version] == Der.INTEGER
                        && bytes[version + 1] == 1
                        && bytes[version + 2] == 3);
    }

    private static int magic(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getInt();
    }

    /** The trusted certificates, and the last certificate of each key's chain; at least one. */
    List<X509Certificate> certificates() throws GeneralSecurityException {
        List<X509Certificate> found = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            Certificate[] chain = store.getCertificateChain(alias);
            if ((chain == null || chain.length == 0 ? store.getCertificate(alias) : chain[chain.length - 1])
                    instanceof X509Certificate each) {
                found.add(each);
            }
        }
        if (found.isEmpty()) {
            throw new ConfigException(source
                    + " contains no certificate marked as trusted (as keytool does); convert it with: openssl pkcs12 -in "
                    + source + " -nokeys -out ca.pem");
        }
        return found;
    }

    /** The first key that has a certificate, with its chain. */
    KeyStore.PrivateKeyEntry identity() throws GeneralSecurityException {
        for (String alias : Collections.list(store.aliases())) {
            Certificate[] chain = store.getCertificateChain(alias);
            try {
                if (chain != null && store.getKey(alias, password.toCharArray()) instanceof PrivateKey key) {
                    return new KeyStore.PrivateKeyEntry(key, chain);
                }
            } catch (UnrecoverableKeyException _) {
                throw new ConfigException(
                        password.isEmpty()
                                ? source + " is a keystore, and the password is missing or incorrect"
                                : "the key '" + alias + "' in " + source
                                        + " has a different password from the keystore; make them match with: keytool -keypasswd -keystore "
                                        + source + " -alias " + alias);
            }
        }
        throw new ConfigException(source
                + " contains no private key with a certificate, so it may be a truststore. If it does contain a key, "
                + toPem());
    }

    private String toPem() {
        return "convert it with: openssl pkcs12 -legacy -in " + source + " -noenc -out new.pem";
    }
}
