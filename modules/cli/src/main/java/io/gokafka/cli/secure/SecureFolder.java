package io.gokafka.cli.secure;

import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.tls.KeyFile;
import io.gokafka.cli.error.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateParsingException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files that secure one cluster. All are for their owner alone, and each is replaced in one step. All brokers share one certificate: a
 * broker has all rights anyway.
 */
public record SecureFolder(Path path) {
    /** Where it is unless the user says otherwise. */
    public static final String DEFAULT = "secure";

    /** How long an authority lasts, and so any certificate. */
    public static final int MOST_DAYS = 3650;

    /** With a unit, which the subjects of users lack: so no user's name makes a broker. */
    private static final String BROKER_SUBJECT = "CN=broker,OU=gokafka brokers";

    /** Makes everything; refuses to replace any file. */
    public void init(List<String> hosts, int days) throws IOException, InterruptedException {
        checkAbsent("ca.key");
        KeyStore.PrivateKeyEntry authority =
                Keytool.authority("gokafka CA " + randomText().substring(0, 8), MOST_DAYS);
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
                Templates.kcat(
                        machines,
                        password,
                        path.resolve("ca.pem").toAbsolutePath().normalize()));
        for (int i = 0; i < machines.size(); i++) {
            files.put(nodeFile(i), Templates.node(machines, i));
        }
        files.keySet().forEach(this::checkAbsent);
        Files.createDirectories(path);
        for (Map.Entry<String, String> file : files.entrySet()) {
            write(path.resolve(file.getKey()), file.getValue());
        }
    }

    /** The name of the configuration for a machine, which is counted from 0. */
    public static String nodeFile(int index) {
        return "node" + (index + 1) + ".properties";
    }

    /** Replaces the brokers' key and certificate, for the same hosts and some more. Returns the file. */
    public Path renew(List<String> moreHosts, int days) throws IOException, InterruptedException {
        Path file = path.resolve("broker.pem");
        KeyStore.PrivateKeyEntry authority = authority();
        List<String> hosts = new ArrayList<>(moreHosts);
        try {
            Optional.ofNullable(KeyFile.read(file, "").certificates().getFirst().getSubjectAlternativeNames())
                    .ifPresent(names -> names.forEach(name -> hosts.add(String.valueOf(name.get(1)))));
        } catch (CertificateParsingException e) {
            throw CliException.failed(file + " has damaged host names", e);
        }
        write(file, brokerFile(authority, hosts, days));
        return file;
    }

    /** Makes a user's key and certificate, as PEM and as properties. Returns the two files. */
    public List<Path> certify(String user, int days) throws IOException, InterruptedException {
        KeyStore.PrivateKeyEntry authority = authority();
        KeyStore.PrivateKeyEntry own = Keytool.certificate(authority, "CN=" + user, List.of(), days);
        Path folder = Files.createDirectories(path.resolve("clients"));
        List<Path> files = List.of(folder.resolve(user + ".pem"), folder.resolve(user + ".properties"));
        write(files.getFirst(), certificate(own) + key(own));
        write(files.getLast(), Templates.clientWithCertificate(certificate(own), key(own), certificate(authority)));
        return files;
    }

    private KeyStore.PrivateKeyEntry authority() {
        if (!Files.exists(path.resolve("ca.key"))) {
            throw CliException.usage(
                    path.resolve("ca.key") + " does not exist: name the folder of 'gokafka secure init' by --out");
        }
        return KeyFile.read(path.resolve("ca.pem"), "").identity(KeyFile.read(path.resolve("ca.key"), ""));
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
            throw CliException.usage(path.resolve(name)
                    + " exists, and a cluster may depend on it: choose another --out, or use 'gokafka secure renew'");
        }
    }

    /** A temporary file is its owner's alone from the start. */
    private static void write(Path file, String text) throws IOException {
        Path fresh = Files.createTempFile(Objects.requireNonNull(file.getParent()), ".new", "");
        Files.writeString(fresh, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static String certificate(KeyStore.PrivateKeyEntry entry) {
        try {
            return Templates.pem("CERTIFICATE", entry.getCertificate().getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a certificate that was read cannot be written", e);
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
