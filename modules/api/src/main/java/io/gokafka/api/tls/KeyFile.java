package io.gokafka.api.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.config.ConfigException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * Certificates and a private key, as PEM or as a key store (PKCS#12, JKS). Immutable. All methods throw {@link ConfigException} that names
 * the file and says what is wrong with it.
 */
public final class KeyFile {
    private static final int MAX_BYTES = 4 << 20;

    private final String source;
    private final byte[] bytes;
    private final String password;

    private KeyFile(String source, byte[] bytes, String password) {
        this.source = source;
        this.bytes = bytes;
        this.password = password;
    }

    /** Reads a file of up to 4 MiB. The password is that of a key store or of an encrypted key, else empty. */
    public static KeyFile read(Path file, String password) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES);
            if (in.read() >= 0) {
                throw new ConfigException(file + " is larger than 4 MiB; is it a file of certificates or a key?");
            }
            return new KeyFile(file.toString(), bytes, password);
        } catch (NoSuchFileException e) {
            throw new ConfigException(file + " does not exist");
        } catch (IOException e) {
            throw new ConfigException(file + " cannot be read: " + e);
        }
    }

    /** PEM that stands in a setting; {@code source} names the setting. */
    public static KeyFile ofText(String source, String pem, String password) {
        return new KeyFile(source, pem.getBytes(UTF_8), password);
    }

    /** All certificates, in the file's order; at least one. */
    public List<X509Certificate> certificates() {
        try {
            List<X509Certificate> found = isPem() ? Pem.certificates(text()) : certificatesOf(store());
            if (found.isEmpty()) {
                throw new ConfigException(source + " has no certificate");
            }
            return found;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new ConfigException(source + " has a damaged certificate: " + e.getMessage());
        }
    }

    /** This file's certificate chain with its private key. The key is in {@code keyFile}, which may be this file; a key store has both. */
    public KeyStore.PrivateKeyEntry identity(KeyFile keyFile) {
        try {
            if (!isPem()) {
                return identityOf(store());
            }
            List<X509Certificate> chain = certificates();
            PrivateKey key = Pem.privateKey(
                    keyFile.text(), keyFile.password, chain.getFirst().getPublicKey());
            return new KeyStore.PrivateKeyEntry(key, chain.toArray(X509Certificate[]::new));
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new ConfigException(keyFile.source + " has no private key for the first certificate of " + source
                    + ": " + e.getMessage());
        }
    }

    private KeyStore.PrivateKeyEntry identityOf(KeyStore store) throws GeneralSecurityException {
        for (String alias : Collections.list(store.aliases())) {
            if (store.isKeyEntry(alias) && store.getKey(alias, password.toCharArray()) instanceof PrivateKey key) {
                return new KeyStore.PrivateKeyEntry(key, store.getCertificateChain(alias));
            }
        }
        throw new KeyStoreException("it has certificates only");
    }

    private static List<X509Certificate> certificatesOf(KeyStore store) throws KeyStoreException {
        List<X509Certificate> found = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            Certificate[] chain = store.getCertificateChain(alias);
            if ((chain == null ? store.getCertificate(alias) : chain[chain.length - 1])
                    instanceof X509Certificate each) {
                found.add(each);
            }
        }
        return found;
    }

    private KeyStore store() throws GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12"); // reads JKS as well
        try {
            store.load(new ByteArrayInputStream(bytes), password.toCharArray());
            return store;
        } catch (IOException e) {
            throw new ConfigException(source
                    + (e.getCause() instanceof UnrecoverableKeyException
                            ? " is a key store, and its password is missing or wrong"
                            : " is neither PEM nor PKCS#12"));
        }
    }

    private boolean isPem() {
        return text().contains("-----BEGIN ");
    }

    private String text() {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Files are equal when they have the same content and password. */
    @Override
    public boolean equals(Object other) {
        return other instanceof KeyFile that && Arrays.equals(bytes, that.bytes) && password.equals(that.password);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** Where it came from. */
    @Override
    public String toString() {
        return source;
    }
}
