package io.gokafka.cli.secure;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.broker.codec.IssueTime;
import io.gokafka.cli.error.CliException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Creates keys and certificates with the JDK's {@code keytool}, which is in the image, because the JDK has no API for signing a
 * certificate. The temporary key store's random password is passed through the environment.
 */
final class Keytool {
    private static final String NEW = "new";
    private static final String SIGNER = "signer";
    private static final String PASSWORD_VARIABLE = "STORE_PASSWORD";

    private Keytool() {}

    /** Creates a certificate authority. */
    static KeyStore.PrivateKeyEntry authority(String name, int days) throws IOException, InterruptedException {
        return generate(
                Optional.empty(),
                "CN=" + name,
                days,
                List.of("bc:critical=ca:true,pathlen:0", "ku:critical=keyCertSign,cRLSign"));
    }

    /** Creates a client certificate, which is also a server certificate if it has hosts. */
    static KeyStore.PrivateKeyEntry certificate(
            KeyStore.PrivateKeyEntry authority, String subject, List<String> hosts, int days)
            throws IOException, InterruptedException {
        List<String> extensions = new ArrayList<>(List.of(
                "ku:critical=digitalSignature", hosts.isEmpty() ? "eku=clientAuth" : "eku=serverAuth,clientAuth"));
        if (hosts.isEmpty()) {
            extensions.add(IssueTime.EXTENSION + "=" + IssueTime.encode(Instant.now()));
        } else {
            extensions.add(hosts.stream()
                    .map(host -> (HostNames.isAddress(host) ? "ip:" : "dns:") + host)
                    .collect(Collectors.joining(",", "san=", "")));
        }
        return generate(Optional.of(authority), subject, days, extensions);
    }

    /** Validity starts yesterday, for machines whose clocks are behind. */
    private static KeyStore.PrivateKeyEntry generate(
            Optional<KeyStore.PrivateKeyEntry> signer, String subject, int days, List<String> extensions)
            throws IOException, InterruptedException {
        String password = SecureDirectory.randomText();
        Path file = Files.createTempFile("gokafka", ".p12");
        List<String> arguments = new ArrayList<>(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1"));
        if (signer.map(own -> own.getPrivateKey().getAlgorithm().equals("EC")).orElse(true)) {
            arguments.addAll(List.of("-sigalg", "SHA256withECDSA")); // for other key types, keytool picks the algorithm
        }
        arguments.addAll(List.of("-dname", subject, "-startdate", "-1d", "-validity", Integer.toString(days + 1)));
        arguments.addAll(List.of("-alias", NEW, "-keystore", file.toString(), "-storepass:env", PASSWORD_VARIABLE));
        signer.ifPresent(_ -> arguments.addAll(List.of("-signer", SIGNER)));
        extensions.forEach(extension -> arguments.addAll(List.of("-ext", extension)));
        try {
            KeyStore.PasswordProtection protection = new KeyStore.PasswordProtection(password.toCharArray());
            prepare(file, signer, protection);
            run(arguments, password);
            return (KeyStore.PrivateKeyEntry) KeyStore.getInstance(file.toFile(), protection.getPassword())
                    .getEntry(NEW, protection);
        } catch (GeneralSecurityException e) {
            throw CliException.failed("cannot create a certificate: " + e.getMessage(), e);
        } finally {
            Files.delete(file);
        }
    }

    private static void prepare(
            Path file, Optional<KeyStore.PrivateKeyEntry> signer, KeyStore.PasswordProtection protection)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        if (signer.isPresent()) {
            store.setEntry(SIGNER, signer.get(), protection);
        }
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, protection.getPassword());
        }
    }

    private static void run(List<String> arguments, String password) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool")
                        .toString())
                .redirectErrorStream(true);
        builder.command().addAll(arguments);
        builder.environment().put(PASSWORD_VARIABLE, password);
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw CliException.failed("cannot create a certificate: " + output);
        }
    }
}
