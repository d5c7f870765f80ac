package io.gokafka.common.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ValueMistakes;
import io.gokafka.common.file.FileErrors;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Certificates, a private key or revocation lists, as PEM, DER, PKCS#7 or a key store (PKCS#12, JKS). Immutable. All methods throw a {@link
 * ConfigException} that names the file, says what is wrong with it, and gives the command that converts it.
 */
public final class KeyFile {
    private static final int MAX_BYTES = 4 << 20;

    /** How many of a file's first certificates may belong to its key. TLS allows a chain of ten. */
    private static final int MAX_CHAIN = 32;

    private final String source;
    private final byte[] bytes;
    private final String password;

    private KeyFile(String source, byte[] bytes, String password) {
        this.source = source;
        this.bytes = bytes;
        this.password = password;
    }

    /** Reads a file of up to 4 MiB. The password is for a key store or an encrypted key, and is otherwise empty. */
    public static KeyFile read(Path file, String password) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES);
            if (in.read() >= 0) {
                throw new ConfigException(file + " is larger than 4 MiB; check that it is a certificate or key file");
            }
            return new KeyFile(file.toString(), bytes, password);
        } catch (NoSuchFileException e) {
            throw new ConfigException(file + " does not exist");
        } catch (AccessDeniedException e) {
            String user = System.getProperty("user.name");
            throw new ConfigException(file + " is not readable by user " + user
                    + "; make a copy for that user with: sudo install -m 600 -o " + user + " " + file + " DIRECTORY");
        } catch (IOException e) {
            throw new ConfigException("cannot read " + file + ": " + FileErrors.explain(e));
        }
    }

    /** Reads PEM text from a setting, which {@code source} names. */
    public static KeyFile ofText(String source, String pem, String password) {
        return new KeyFile(source, pem.getBytes(UTF_8), password);
    }

    /** All certificates, in the file's order; at least one. */
    public List<X509Certificate> certificates() {
        try {
            if (KeyStores.isKeyStore(bytes)) {
                return new KeyStores(source, bytes, password).certificates();
            }
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            List<X509Certificate> found = new ArrayList<>();
            for (byte[] each : isDer() ? List.of(bytes) : contents("CERTIFICATE", "PKCS7")) {
                // OpenSSL's TRUSTED CERTIFICATE has trust settings after the certificate.
                factory.generateCertificates(
                                new ByteArrayInputStream(Der.read(each).encoded()))
                        .forEach(certificate -> found.add((X509Certificate) certificate));
            }
            if (found.isEmpty()) {
                throw lacks("certificate");
            }
            return found;
        } catch (ConfigException e) {
            throw e;
        } catch (GeneralSecurityException | RuntimeException e) { // the JDK's parser also throws unchecked exceptions
            if (String.valueOf(e.getMessage()).contains("Only named ECParameters")) {
                throw new ConfigException(
                        source
                                + " contains a certificate whose EC key does not use a named curve; convert the key with: openssl ec -param_enc named_curve -in KEY -out new.key, then get a certificate for new.key");
            }
            throw new ConfigException(source + " contains a malformed certificate: " + e.getMessage()
                    + "; inspect it with: openssl storeutl -noout -text " + source);
        }
    }

    /** All certificate revocation lists (RFC 5280), as PEM or DER; at least one. */
    public List<X509CRL> revocationLists() {
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            List<X509CRL> found = new ArrayList<>();
            for (byte[] each : isDer() ? List.of(bytes) : contents("X509 CRL")) {
                found.add((X509CRL) factory.generateCRL(
                        new ByteArrayInputStream(Der.read(each).encoded())));
            }
            if (found.isEmpty()) {
                throw lacks("revocation list (X509 CRL)");
            }
            return found;
        } catch (ConfigException e) {
            throw e;
        } catch (GeneralSecurityException | RuntimeException e) {
            throw new ConfigException(source + " contains a malformed revocation list: " + e.getMessage()
                    + "; inspect it with: openssl crl -noout -text -in " + source);
        }
    }

    /** Whether the file is PEM with a revocation list among its blocks. OpenSSL allows such lists in a CA file. */
    public boolean hasRevocationList() {
        return text().contains(Pem.BEGIN + "X509 CRL");
    }

    /**
     * A private key with its certificate chain, leaf first. The certificates may be in any order in this file. The key is in {@code
     * keyFile}, which may be this file; a key store contains both.
     */
    public KeyStore.PrivateKeyEntry identity(KeyFile keyFile) {
        try {
            KeyStore.PrivateKeyEntry own =
                    KeyStores.isKeyStore(bytes) ? new KeyStores(source, bytes, password).identity() : pairWith(keyFile);
            checkKind((X509Certificate) own.getCertificate());
            return own;
        } catch (ConfigException e) {
            throw e;
        } catch (GeneralSecurityException | RuntimeException e) {
            throw new ConfigException(keyFile.source + " contains a malformed private key: " + e.getMessage()
                    + "; inspect it with: openssl pkey -noout -check -in " + keyFile.source);
        }
    }

    private KeyStore.PrivateKeyEntry pairWith(KeyFile keyFile) throws GeneralSecurityException {
        List<X509Certificate> all =
                certificates().stream().distinct().limit(MAX_CHAIN).toList();
        byte[] encoded = keyFile.privateKey();
        for (X509Certificate certificate : all) {
            Optional<PrivateKey> key = PrivateKeys.of(encoded, certificate.getPublicKey());
            if (key.isPresent()) {
                return new KeyStore.PrivateKeyEntry(key.get(), chain(certificate, all));
            }
        }
        checkKind(all.getFirst());
        throw new ConfigException("the key in " + keyFile.source + " does not match any certificate in " + source
                + "; these commands should print the same key: openssl pkey -pubout -in " + keyFile.source
                + "; openssl x509 -noout -pubkey -in " + source);
    }

    private static X509Certificate[] chain(X509Certificate own, List<X509Certificate> all) {
        List<X509Certificate> chain = new ArrayList<>(List.of(own));
        for (int i = 0; i < chain.size(); i++) {
            for (X509Certificate each : all) {
                if (each.getSubjectX500Principal().equals(chain.get(i).getIssuerX500Principal())
                        && !chain.contains(each)) {
                    chain.add(each);
                }
            }
        }
        return chain.toArray(X509Certificate[]::new);
    }

    private void checkKind(X509Certificate certificate) {
        PrivateKeys.whyUnsupported(certificate.getPublicKey()).ifPresent(kind -> {
            throw new ConfigException("the certificate in " + source + " has " + kind
                    + ", which TLS cannot use; get a certificate for a new key: "
                    + "openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out new.key");
        });
    }

    private byte[] privateKey() throws GeneralSecurityException {
        if (KeyStores.isKeyStore(bytes)) {
            return new KeyStores(source, bytes, password)
                    .identity()
                    .getPrivateKey()
                    .getEncoded();
        }
        try {
            if (isDer()) {
                if (Der.read(bytes).part(0).tag() == Der.SEQUENCE
                        && Der.read(bytes).parts().size() != 2) {
                    throw new ConfigException(source + " contains no private key: specify the key file as well");
                }
                return PrivateKeys.decrypted(bytes, password);
            }
            Pem.Block block = blocks().stream()
                    .filter(each -> each.label().endsWith("PRIVATE KEY"))
                    .findFirst()
                    .orElseThrow(() -> lacks("private key"));
            if (block.label().startsWith("OPENSSH")) {
                throw new ConfigException(
                        source + " is in OpenSSH format; convert it with: ssh-keygen -p -m PKCS8 -f " + source);
            }
            return PrivateKeys.decrypted(block, password);
        } catch (UnrecoverableKeyException _) {
            throw new ConfigException("the key in " + source + " is encrypted, and the password is missing or incorrect"
                    + ValueMistakes.quotes(password).map("; "::concat).orElse("")
                    + "; provide the password, or decrypt the key with: openssl pkcs8 -topk8 -nocrypt -in " + source
                    + " -out plain.key");
        } catch (NoSuchAlgorithmException e) {
            throw new ConfigException("cannot read " + source + ": " + e.getMessage()
                    + "; convert it with: openssl pkcs8 -topk8 -v2 aes-256-cbc -in " + source + " -out new.key");
        }
    }

    private List<Pem.Block> blocks() {
        List<Pem.Block> blocks = Pem.blocks(text());
        if (blocks.stream().anyMatch(block -> block.body().startsWith("\\n"))) {
            throw new ConfigException(source
                    + " has literal \\n instead of line breaks, as in a JSON string; convert it with: printf %b \"$(cat "
                    + source + ")\" > new.pem");
        }
        return blocks;
    }

    private List<byte[]> contents(String... labels) {
        return blocks().stream()
                .filter(block -> Arrays.stream(labels).anyMatch(block.label()::endsWith))
                .map(Pem.Block::content)
                .toList();
    }

    /** Reports what the file contains instead. */
    private ConfigException lacks(String wanted) {
        String labels = Pem.blocks(text()).stream()
                .map(Pem.Block::label)
                .distinct()
                .limit(4)
                .collect(Collectors.joining(", "));
        String diagnosis;
        if (labels.contains("REQUEST")) {
            diagnosis = "it is a certificate signing request, which a CA must sign first";
        } else if (!labels.isEmpty()) {
            diagnosis = "it contains only " + labels;
        } else if (text().isBlank()) {
            diagnosis = "it is empty";
        } else if (text().contains("B\0E\0G\0I\0N")) {
            diagnosis = "it is UTF-16; convert it with: iconv -f UTF-16 -t UTF-8 " + source + " > new.pem";
        } else if (text().strip().startsWith("LS0tLS1CRUdJTi")) {
            diagnosis = "it is Base64-encoded PEM, as in a Kubernetes Secret; convert it with: base64 -d < " + source
                    + " > new.pem";
        } else {
            diagnosis = "it is not in PEM, PKCS#12 or DER format";
        }
        return new ConfigException(source + " contains no " + wanted + ": " + diagnosis);
    }

    private boolean isDer() {
        return bytes.length > 0 && bytes[0] == Der.SEQUENCE && !text().contains(Pem.BEGIN);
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

    /** The file or setting that it came from. */
    @Override
    public String toString() {
        return source;
    }
}
