package io.gokafka.cli.secure;

import io.gokafka.api.security.ScramCredential;
import io.gokafka.cli.error.CliException;
import io.gokafka.common.tls.KeyFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files that secure one cluster. Only their owner can read them, and each is replaced atomically. All brokers share one certificate,
 * because every broker has all permissions anyway.
 */
public record SecureDirectory(Path path) {
    /** The default directory. */
    public static final String DEFAULT = "secure";

    /** The CA's validity, which is also the maximum for any certificate. */
    public static final int MAX_DAYS = 3650;

    /** The users' certificates and the brokers' previous ones, without their keys. Expired certificates are dropped. */
    static final String ISSUED = "issued.pem";

    /** The subject alternative name types for hosts: DNS names and IP addresses (RFC 5280). */
    private static final Set<Integer> HOST_KINDS = Set.of(2, 7);

    /** Has an organizational unit, which user subjects lack, so that no user name can impersonate a broker. */
    private static final String BROKER_SUBJECT = "CN=broker,OU=gokafka brokers";

    /** Creates all files, and refuses to overwrite any. */
    public void init(List<String> hosts, int days) throws IOException, InterruptedException {
        checkAbsent("ca.key");
        KeyStore.PrivateKeyEntry authority =
                Keytool.authority("gokafka CA " + randomText().substring(0, 8), MAX_DAYS);
        List<String> machines = HostNames.machines(hosts);
        String password = randomText();
        Map<String, String> files = new LinkedHashMap<>();
        files.put("ca.pem", certificate(authority));
        files.put("ca.key", key(authority));
        files.put("broker.pem", brokerFile(authority, hosts, days));
        files.put("users", Templates.users(ScramCredential.allOf(password, new SecureRandom())));
        files.put("broker.properties", Templates.BROKER);
        files.put("admin.password", password + "\n");
        files.put("client.properties", Templates.client(machines, password, certificate(authority)));
        files.put(
                "kcat.conf",
                Templates.kcat(machines, password, path.resolve("ca.pem").normalize()));
        for (int i = 0; i < machines.size(); i++) {
            files.put(nodeFile(i), Templates.node(machines, i));
        }
        files.keySet().forEach(this::checkAbsent);
        Files.createDirectories(path);
        for (Map.Entry<String, String> file : files.entrySet()) {
            write(path.resolve(file.getKey()), file.getValue());
        }
    }

    /** The name of a machine's configuration file. The index starts at 0. */
    public static String nodeFile(int index) {
        return "node" + (index + 1) + ".properties";
    }

    /** Replaces the brokers' key and certificate, keeping its hosts and adding these. Returns the previous certificate. */
    public X509Certificate renew(List<String> moreHosts, int days) throws IOException, InterruptedException {
        Path file = path.resolve("broker.pem");
        KeyStore.PrivateKeyEntry authority = authority();
        List<String> hosts = new ArrayList<>(moreHosts);
        X509Certificate earlier = KeyFile.read(file, "").certificates().getFirst();
        try {
            Optional.ofNullable(earlier.getSubjectAlternativeNames()).stream()
                    .flatMap(Collection::stream)
                    .filter(name -> HOST_KINDS.contains(name.getFirst()))
                    .forEach(name -> hosts.add(String.valueOf(name.get(1))));
        } catch (CertificateParsingException e) {
            throw CliException.failed(file + " contains malformed host names", e);
        }
        remember(Stream.of(earlier));
        write(file, brokerFile(authority, hosts, days));
        return earlier;
    }

    /** Creates a user's key and certificate as PEM and as properties, and returns the two files. */
    public List<Path> certify(String user, int days) throws IOException, InterruptedException {
        KeyStore.PrivateKeyEntry authority = authority();
        KeyStore.PrivateKeyEntry own = Keytool.certificate(authority, "CN=" + user, List.of(), days);
        Path folder = Files.createDirectories(path.resolve("clients"));
        List<Path> files = List.of(folder.resolve(user + ".pem"), folder.resolve(user + ".properties"));
        remember(Stream.concat(certificatesIn("clients/" + user + ".pem").stream(), Stream.of((X509Certificate)
                own.getCertificate())));
        // During a CA rotation, brokers may present a certificate from either CA.
        String trusted =
                certificatesIn("ca.pem").stream().map(SecureDirectory::pem).collect(Collectors.joining());
        write(files.getFirst(), certificate(own) + key(own));
        write(files.getLast(), Templates.clientWithCertificate(certificate(own), key(own), trusted));
        return files;
    }

    /** A new certificate overwrites the previous one's file, but that one stays valid until it is revoked. */
    private void remember(Stream<X509Certificate> certificates) throws IOException {
        Instant now = Instant.now();
        try (FileChannel _ = lock()) {
            String valid = Stream.concat(certificatesIn(ISSUED).stream(), certificates)
                    .filter(each -> each.getNotAfter().toInstant().isAfter(now))
                    .distinct()
                    .map(SecureDirectory::pem)
                    .collect(Collectors.joining());
            if (!valid.isEmpty()) { // a file without a certificate cannot be read
                write(path.resolve(ISSUED), valid);
            }
        }
    }

    /** Locks the directory's lists, so that concurrent commands do not undo each other's changes. Closing the channel releases the lock. */
    FileChannel lock() throws IOException {
        FileChannel channel =
                FileChannel.open(path.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            var _ = channel.lock();
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** The certificates in one of the files; none if it does not exist. */
    List<X509Certificate> certificatesIn(String name) {
        Path file = path.resolve(name);
        return Files.exists(file) ? KeyFile.read(file, "").certificates() : List.of();
    }

    /** The CA in {@code ca.pem} that matches {@code ca.key}. During a rotation, the file has two. */
    KeyStore.PrivateKeyEntry authority() {
        if (!Files.exists(path.resolve("ca.key"))) {
            throw CliException.usage(path.resolve("ca.key")
                    + " does not exist; set --out to the directory created by 'gokafka secure init'");
        }
        return authority(path.resolve("ca.key"));
    }

    /** The CA in {@code ca.pem} that matches a key file. */
    KeyStore.PrivateKeyEntry authority(Path key) {
        KeyStore.PrivateKeyEntry found =
                KeyFile.read(path.resolve("ca.pem"), "").identity(KeyFile.read(key, ""));
        return new KeyStore.PrivateKeyEntry(found.getPrivateKey(), new Certificate[] {found.getCertificate()});
    }

    /** A warning if the CA expires before a certificate issued now for this many days. */
    public Optional<String> authorityWarning(int days, Instant now) {
        Instant end =
                ((X509Certificate) authority().getCertificate()).getNotAfter().toInstant();
        if (!end.isBefore(now.plus(Duration.ofDays(days)))) {
            return Optional.empty();
        }
        return Optional.of(
                "the CA " + (end.isBefore(now) ? "expired" : "expires before this certificate,") + " at " + end
                        + ", after which clients such as librdkafka reject the brokers' certificates."
                        + " Follow 'Rotate the CA' in docs/operations/certificates.md");
    }

    private static String brokerFile(KeyStore.PrivateKeyEntry authority, List<String> hosts, int days)
            throws IOException, InterruptedException {
        List<String> all = Stream.concat(hosts.stream(), HostNames.LOOPBACK.stream())
                .distinct()
                .toList();
        KeyStore.PrivateKeyEntry broker = Keytool.certificate(authority, BROKER_SUBJECT, all, days);
        return certificate(broker) + key(broker);
    }

    private void checkAbsent(String name) {
        if (Files.exists(path.resolve(name))) {
            throw CliException.usage(
                    path.resolve(name)
                            + " already exists and a cluster may depend on it; choose another --out, or use 'gokafka secure renew'");
        }
    }

    /** A temporary file is readable only by its owner from the start. */
    static void write(Path file, String text) throws IOException {
        Path fresh = Files.createTempFile(Objects.requireNonNull(file.getParent()), ".new", "");
        Files.writeString(fresh, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static String certificate(KeyStore.PrivateKeyEntry entry) {
        return pem(entry.getCertificate());
    }

    private static String pem(Certificate certificate) {
        try {
            return Templates.pem("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("cannot re-encode a certificate", e);
        }
    }

    private static String key(KeyStore.PrivateKeyEntry entry) {
        return Templates.pem("PRIVATE KEY", entry.getPrivateKey().getEncoded());
    }

    /** 128 random bits, in characters that need no quoting anywhere. */
    static String randomText() {
        byte[] bytes = new byte[16];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
